package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDownloadTest {
  @TempDir private Path folder;
  private final List<Path> asked = new ArrayList<>();
  private final DataDownload download =
      new DataDownload(paths -> {
        asked.addAll(paths);
        return Optional.of(folder);
      });

  @Test
  void shouldFetchAMissingTableWithItsTestSetAndKeepItsOptions() {
    List<String> keys =
        download.complete(
            Optional.empty(), List.of("data.source=csv:far/t.csv?target=y", "data.test=far/u.csv"));

    assertThat(asked).containsExactly(Path.of("far/t.csv"), Path.of("far/u.csv"));
    assertThat(RunConfig.load(Optional.empty(), keys).text("data.source"))
        .isEqualTo("csv:" + folder.resolve("t.csv") + "?target=y");
  }

  @Test
  void shouldFetchNothingThatThisMachineHas() throws IOException {
    Path table = Files.writeString(folder.resolve("t.csv"), "x,y\n1,2\n");

    for (String source : List.of("digits", "synthetic:sine", table.toString(), folder + "/*.csv")) {
      List<String> keys = List.of("data.source=" + source);
      assertThat(download.complete(Optional.empty(), keys)).isEqualTo(keys);
    }
    assertThat(asked).isEmpty();
  }
}
