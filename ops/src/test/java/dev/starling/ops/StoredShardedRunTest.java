package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.process.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Opens a run that release 0.5.0 stored with {@code local --set data.sharded=on}. */
class StoredShardedRunTest {
  @TempDir Path folder;

  /** The second source is the one that the run gets under any later reading version. */
  @ParameterizedTest
  @ValueSource(strings = {"", "?reading=5"})
  void shouldScoreAsItsReleaseDid(String options) throws IOException {
    restore(options);

    Capture evaluated = Capture.of("evaluate", folder.toString(), "--format", "json");

    assertThat(evaluated.exit()).as(evaluated.err()).isEqualTo(ExitCode.OK);
    assertThat(evaluated.err()).doesNotContain("changed");
    // The output of the same command in 0.5.0.
    JsonNode score = new ObjectMapper().readTree(evaluated.out());
    assertThat(score.get("samples").asInt()).isEqualTo(608);
    assertThat(score.get("accuracy").asDouble()).isEqualTo(0.96875);
    assertThat(score.get("loss").asDouble()).isCloseTo(0.40291599, within(1e-6));
  }

  private void restore(String options) throws IOException {
    StringBuilder rows = new StringBuilder("x,shop,y\n");
    for (int row = 0; row < 3000; row++) {
      int x = row * 37 % 101;
      rows.append(x + ",s" + row % 3 + (x + row % 17 > 30 + 20 * (row % 3) ? ",yes\n" : ",no\n"));
    }
    Path table = Files.writeString(folder.resolve("t.csv"), rows);
    for (String name : List.of("config.conf", "versions.txt", "model.json", "model.npy")) {
      try (InputStream stored = getClass().getResourceAsStream("sharded-0.5/" + name)) {
        Files.copy(stored, folder.resolve(name));
      }
    }
    Path config = folder.resolve("config.conf");
    Files.writeString(config, Files.readString(config).replace("TABLE", table + options));
  }
}
