package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class LargeTableTest {
  private static final long SEED = 3;

  @TempDir private Path folder;
  private Path parts;

  /** The 80,000 rows have more test rows than the sample of a sharded table. */
  @BeforeEach
  void writeParts() throws IOException {
    parts = Files.createDirectory(folder.resolve("parts"));
    RandomStream random = RandomStream.named(SEED, "table", 0);
    for (int part = 0; part < 4; part++) {
      StringBuilder text = new StringBuilder("x,shop,y\n");
      for (int row = 0; row < 20_000; row++) {
        int x = random.nextInt(100);
        text.append(
            x + ",s" + part + (x + random.nextInt(10) > 20 * (part + 1) ? ",yes\n" : ",no\n"));
      }
      Files.writeString(parts.resolve("part-0000" + part + ".csv"), text);
    }
  }

  private String run(String command) throws IOException {
    String options =
        " --model logistic --learners 2 --set output.report=false --seed %d --data %s --out %s"
            .formatted(SEED, parts, folder.resolve("run"));
    String[] args = (command + options).split(" ");
    Capture run = args[0].equals("local") ? Capture.ofChildJvm(folder, args) : Capture.of(args);
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return run.out();
  }

  private JsonNode summary() throws IOException {
    return new ObjectMapper().readTree(Files.readString(folder.resolve("run/summary.json")));
  }

  @Test
  void shouldTrainTwentyEpochsAndShortenTheBaselines() throws IOException {
    assertThat(run("simulate"))
        .contains("baselines were cut to 16,000 updates", "from the longer training alone")
        .doesNotContain("too short");
    assertThat(summary().at("/updates/epochs").asDouble()).isBetween(20.0, 21.0);
  }

  @Test
  void shouldGiveTheBaselinesNoMoreRowsIfTheBatchesAreLarger() throws IOException {
    assertThat(run("simulate --batch 128")).contains("baselines were cut to 4,000 updates");
  }

  @Test
  void shouldSayThatARunWasTooShort() throws IOException {
    assertThat(run("simulate --epochs 0.5"))
        .contains("too short: try --epochs 20")
        .doesNotContain("were cut");
  }

  @Test
  @Tag("system")
  @Tag("concurrent")
  void shouldScoreAShardedRunAsEvaluateDoesAlsoAfterItsTableHasMoved() throws IOException {
    assertThat(run("local --set data.sharded=on"))
        .contains("the table is sharded", "validation set is reduced to a sample");

    Capture evaluated =
        Capture.of("evaluate", folder.resolve("run").toString(), "--format", "json");

    JsonNode again = new ObjectMapper().readTree(evaluated.out());
    assertThat(evaluated.err()).doesNotContain("changed");
    assertThat(summary().at("/fit/testSamples").asInt())
        .isEqualTo(again.get("samples").asInt())
        .isBetween(15_500, 16_500);
    // The noise of the target allows 97.5 %.
    assertThat(summary().at("/fit/test").asDouble())
        .as("seed %d", SEED)
        .isEqualTo(again.get("accuracy").asDouble())
        .isGreaterThan(0.96);
    assertSaysHowToScoreTheTestSetOfTheMovedTable();
  }

  private void assertSaysHowToScoreTheTestSetOfTheMovedTable() throws IOException {
    String run = folder.resolve("run").toString();
    String moved = Files.move(parts, folder.resolve("moved")).toString();

    assertThat(Capture.of("evaluate", run, "--data", moved, "--part", "test").err())
        .contains("may include training rows", "data.source in the run's config.conf");
    assertThat(Capture.of("evaluate", run, "--data", moved).err()).doesNotContain("training rows");

    Path config = folder.resolve("run/config.conf");
    Files.writeString(config, Files.readString(config).replace(parts.toString(), moved));
    Capture evaluated = Capture.of("evaluate", run, "--format", "json");
    assertThat(evaluated.err()).doesNotContain("changed", "training rows");
    assertThat(new ObjectMapper().readTree(evaluated.out()).get("accuracy").asDouble())
        .as("seed %d", SEED)
        .isEqualTo(summary().at("/fit/test").asDouble());
  }
}
