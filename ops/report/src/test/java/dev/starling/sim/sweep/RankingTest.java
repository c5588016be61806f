package dev.starling.sim.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.Versions;
import dev.starling.ops.report.experiment.ExperimentRun;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.trial.VirtualTrials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the comparison of algorithms at a size that tests the ranking, not the algorithms. */
@Tag("compute")
class RankingTest {
  private static final List<String> SMALL =
      List.of(
          "sweep.data.source=digits",
          "sweep.run.learners=4",
          "sweep.run.topology=complete",
          "sweep.run.updates=12",
          "sweep.trial.step-sizes=\"0.3\"",
          "sweep.trial.condition=[quiet, \"stragglers: clock.speeds=[0.1,1,1,1]\"]",
          "arms=[{label=swift, algorithm.name=swift}, {label=dsgd, algorithm.name=dsgd},"
              + " {label=\"dsgd, again\", algorithm.name=dsgd}]");

  @TempDir private Path directory;

  @Test
  void shouldSayWhichAlgorithmIsBestUnderWhichCondition() throws Exception {
    Experiment experiment =
        ExperimentCatalogue.open("algorithms", SMALL, OptionalInt.of(2), new VirtualTrials());
    ExperimentRun.run(experiment, directory, 1, "again", (done, total, share) -> {});
    FinishedSweep sweep = SweepRows.open(directory, experiment, Versions.starling()).finish();
    List<Ranking> rankings =
        Ranking.of(experiment, experiment.figures().get(0), SweepResult.all(sweep));

    assertThat(rankings).extracting(Ranking::condition).containsExactly("quiet", "stragglers");
    // In rounds all have made the same updates in either case, however long that took.
    assertThat(accuracies(rankings.get(1), "dsgd")).isEqualTo(accuracies(rankings.get(0), "dsgd"));
    // What is equally good stands in one group, in the order of the file.
    assertThat(rankings.get(0).groups())
        .anySatisfy(group ->
            assertThat(group)
                .extracting(each -> each.point().arm())
                .containsSubsequence("dsgd", "dsgd, again"));
    assertThat(Files.readString(directory.resolve("results.md")))
        .contains("| stragglers | worst-accuracy | " + rankings.get(1).winners() + " |");
    assertThat(directory.resolve("algorithms-stragglers.svg")).isNotEmptyFile();
  }

  @Test
  void shouldRankEachTaskSeparately() throws Exception {
    List<String> sets = new ArrayList<>(SMALL);
    sets.addAll(
        List.of(
            "sweep.run.model=[softmax, \"mlp:4\"]",
            "sweep.trial.condition=[quiet]",
            "sweep.trial.step-size-factor=0"));
    Experiment experiment =
        ExperimentCatalogue.open("algorithms", sets, OptionalInt.of(1), new VirtualTrials());
    ExperimentRun.run(experiment, directory, 1, "again", (done, total, share) -> {});
    List<Ranking> rankings =
        Ranking.of(
            experiment,
            experiment.figures().get(0),
            SweepResult.all(SweepRows.open(directory, experiment, Versions.starling()).finish()));

    assertThat(rankings)
        .extracting(Ranking::title)
        .containsExactly("quiet, softmax", "quiet, mlp:4");
    assertThat(rankings).allSatisfy(each -> assertThat(accuracies(each, "dsgd")).hasSize(1));
    assertThat(Files.readString(directory.resolve("algorithms-quiet.svg")))
        .contains("quiet, softmax", "quiet, mlp:4");
  }

  private static List<Double> accuracies(Ranking ranking, String arm) {
    return ranking.groups().stream()
        .flatMap(List::stream)
        .filter(each -> each.point().arm().equals(arm))
        .map(each -> each.measured().mean())
        .toList();
  }
}
