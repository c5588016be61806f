package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.ExitCode;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.NpyFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a run reports the same figures on one node and on two. */
class FiguresOverNodesTest {
  /** Without gossip the models depend on the seed alone; their 650 parameters are all compared. */
  private static final String OPTIONS =
      "--learners 2 --gossip-rate 0 --data digits --model softmax --updates 100 --seed 7"
          + " --no-bounds --quiet --set output.report=false";

  @TempDir private Path folder;

  @Test
  void shouldReportConsensusAndBusyLanesOnOneNodeAndOnTwo() {
    RunDirectory one = run("train");
    RunDirectory two = run("local", "--jvms", "2");
    assertThat(two.readSummary().run().nodes()).isEqualTo(2);

    for (RunDirectory run : List.of(one, two)) {
      double expected = rmsOfTwoSavedModels(run, 1);
      List<MetricsRow> rows = run.readMetrics();
      MetricsRow last = rows.get(rows.size() - 1);
      assertThat(expected).isPositive();
      assertThat(run.readSummary().consensus().rms()).isCloseTo(expected, withinPercentage(1e-3));
      assertThat(last.consensusRms()).isCloseTo(expected, withinPercentage(1e-2));
      assertThat(last.laneBusy()).isNotNull();
      assertThat(last.laneBusy().max()).isPositive().isLessThanOrEqualTo(1);
    }
    assertThat(two.readSummary().consensus().rms())
        .isCloseTo(one.readSummary().consensus().rms(), withinPercentage(1e-3));
  }

  @Test
  void shouldReportTheConsensusOfWholeReplicasOfAStagedRunOnBothHosts() {
    String staged =
        "--learners 4 --stages 2 --gossip-rate 0 --data digits --model mlp:8,8 --updates 20"
            + " --seed 7 --no-bounds --quiet --set output.report=false";
    for (String command : List.of("simulate", "train")) {
      RunDirectory run = runWith(staged, command);

      assertThat(run.readMetrics()).extracting(MetricsRow::consensusRms).doesNotContainNull();
      // A replica is saved under its first learner.
      assertThat(run.readSummary().consensus().rms())
          .as(command)
          .isPositive()
          .isCloseTo(rmsOfTwoSavedModels(run, 2), withinPercentage(1e-3));
    }
  }

  private RunDirectory run(String... command) {
    return runWith(OPTIONS, command);
  }

  private RunDirectory runWith(String options, String... command) {
    Path out = folder.resolve(command[0]);
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(List.of(options.split(" ")));
    words.addAll(List.of("--out", out.toString()));
    Capture run = Capture.of(words.toArray(String[]::new));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return RunDirectory.open(out);
  }

  /** Each of two models is half their difference away from their mean. */
  private static double rmsOfTwoSavedModels(RunDirectory run, int other) {
    float[] first = NpyFile.read(run.root().resolve("models/0.npy"));
    float[] second = NpyFile.read(run.root().resolve("models/" + other + ".npy"));
    double sum = 0;
    for (int i = 0; i < first.length; i++) {
      sum += StrictMath.pow(((double) first[i] - second[i]) / 2, 2);
    }
    return Math.sqrt(sum / first.length);
  }
}
