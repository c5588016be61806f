package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.SummaryJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SingleLearnerResultsTest {
  @TempDir Path folder;

  @Test
  void shouldWriteTheFilesAndKeysOfSeveralLearners() throws IOException {
    RunDirectory one = run("simulate", 1);
    RunDirectory two = run("simulate", 2);

    assertThat(one.root().toFile().list()).contains(two.root().toFile().list());
    assertThat(one.links()).hasContent(Files.readAllLines(two.links()).get(0));
    assertThat(one.shares()).hasContent(Files.readAllLines(two.shares()).get(0));
    assertHasKeys(json(one), json(two));
    assertThat(json(one).at("/gossip/sent")).hasToString("0");
    assertThat(json(one).at("/staleness/mean").isNull()).isTrue();
    assertThat(one.readSummary().anchor()).isNull();
    assertThat(one.summary()).hasContent(SummaryJson.write(one.readSummary()));
  }

  @Test
  void shouldMeasureTheLaneAndKeepTheAnchorOfANamedAlgorithm() throws IOException {
    assertThat(json(run("train --lanes 1", 1)).at("/lanes/step").asDouble())
        .isStrictlyBetween(0.0, 1.0);
    assertThat(run("simulate --algorithm anchored-gossip", 1).readSummary().anchor().lagUpdates())
        .isBetween(1.0, 16.0);
  }

  private static void assertHasKeys(JsonNode actual, JsonNode expected) {
    for (Map.Entry<String, JsonNode> key : expected.properties()) {
      assertThat(actual.has(key.getKey())).as("%s in %s", key.getKey(), actual).isTrue();
      // The recipe has the keys of the algorithm, and a single learner gets another by default.
      if (!key.getKey().equals("recipe")) {
        assertHasKeys(actual.get(key.getKey()), key.getValue());
      }
    }
  }

  private static JsonNode json(RunDirectory run) throws IOException {
    return new ObjectMapper().readTree(run.summary().toFile());
  }

  private RunDirectory run(String command, int learners) {
    Path out = folder.resolve(command.replace(" ", "") + learners);
    String options =
        " --data digits --model softmax --split iid --updates 1500 --no-baselines"
            + " --set output.report=false --learners %d --out %s".formatted(learners, out);
    Capture run = Capture.of((command + options).split(" "));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return RunDirectory.open(out);
  }
}
