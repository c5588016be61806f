package dev.starling.ops.report.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.text.CommaLine;
import dev.starling.ops.process.Versions;
import dev.starling.ops.report.Chart;
import dev.starling.ops.report.Chart.Series;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.sweep.DerivedRates;
import dev.starling.sim.sweep.FinishedSweep;
import dev.starling.sim.sweep.IneffectiveKeys;
import dev.starling.sim.sweep.SweepResult;
import dev.starling.sim.sweep.SweepRows;
import dev.starling.sim.sweep.SweepRunner;
import dev.starling.sim.sweep.SweepSummary;
import dev.starling.sim.sweep.SweepTable;
import dev.starling.sim.trial.VirtualTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs small sweeps with the seed 1, and inspects the chart of their first metric. */
class SweepChartTest {
  @TempDir private Path directory;

  private Experiment experiment;
  private List<SweepResult> results;

  @Test
  void shouldMarkASeriesThatIgnoresTheSweptKeyAndGiveItNoTheory() throws Exception {
    Chart chart =
        chart(
            "measure=staleness",
            "sweep.algorithm.name=[gossip, swift]",
            "sweep.gossip.staleness-target=[1, 4]");

    assertThat(chart.allSeries())
        .extracting(Series::name)
        .containsExactly(
            "", "algorithm = gossip", "algorithm = swift, ignores gossip.staleness-target");
  }

  @Test
  void shouldDrawTheTheoryOfASinglePoint() throws Exception {
    Series theory = chart("measure=staleness").allSeries().get(0);

    assertThat(theory.ys()).containsExactly(1);
    assertThat(theory.pen().marker()).isNotNull();
  }

  @Test
  void shouldDropTheTheoryThatAnEarlierReleaseHasStoredWhereNoneApplies() throws Exception {
    String[] sets = {"measure=staleness", "sweep.algorithm.name=swift"};
    chart(sets);
    Path rows = directory.resolve(SweepRows.FILE);
    String stored = Files.readString(rows).replaceFirst("(,exact,[\\d.]+),,", "$1,1.0,");
    assertThat(stored).contains(",1.0,");
    Files.writeString(rows, stored);

    chart(sets);

    assertThat(results).noneMatch(SweepResult::hasPrediction);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "decay | gossip.capacity = fixed, gossip.rate = 20 | true",
        "decay | gossip.capacity = fixed, gossip.rate = 20, algorithm.name = anchored-gossip | false",
        "staleness | network.loss = 0.5 | true",
        "staleness | network.loss = 0.5, gossip.feedback = false | false",
        "staleness | algorithm.name = dsgd | false",
        "staleness | virtual.bursts = [0.1, 1] | false"
      })
  void shouldPredictOnlyWhereTheAssumptionsHold(String metric, String arm, boolean isPredicted)
      throws Exception {
    chart("measure=" + metric, "arms=[{seeds = 0, " + arm + "}]");

    assertThat(results.get(0).hasPrediction()).isEqualTo(isPredicted);
  }

  @Test
  void shouldShowDerivedLearningRatesOnlyIfTheyDiffer() throws Exception {
    String arms = "arms=[{label = a}, {label = b, steps.optimizer = adam}]";

    assertThat(chart(arms).allSeries())
        .extracting(Series::name)
        .containsExactly("a (lr 0.3)", "b (lr 0.01)");
    assertThat(new SweepTable(experiment, results).cells())
        .extracting(row -> row.get(2))
        .containsExactly("lr", "0.3", "0.01");
    assertThat(SweepSummary.csv(experiment, results).lines())
        .map(CommaLine::cells)
        .map(cells -> cells.get(cells.size() - 2))
        .containsExactly("learning_rate", "0.3", "0.01");
    assertThat(new DerivedRates(open(arms, "sweep.steps.size=[0.1, 0.2]")).differ()).isFalse();
    assertThat(new DerivedRates(open("sweep.steps.batch=[2, 4]")).differ()).isFalse();
  }

  @Test
  void shouldDrawEachArmAsOneCurveAgainstAMeasuredMetric() throws Exception {
    Chart chart =
        chart(
            "measure=[worst-loss, staleness]",
            "against=staleness",
            "arms=[{label = target, gossip.staleness-target = [1, 2, 4]}, {label = latency, network.latency = [none, \"fixed:0.1\", \"fixed:0.2\"]}]");

    assertThat(chart.allSeries()).extracting(Series::name).containsExactly("target", "latency");
    assertThat(chart.allSeries())
        .allSatisfy(series -> assertThat(series.xs()).hasSize(3).isSorted());
  }

  @Test
  void shouldFitBothAxesToTheDataAndKeepASweptZero() throws Exception {
    Chart chart = chart("sweep.network.loss=[0, 0.5]");

    Series series = chart.allSeries().get(0);
    assertThat(series.xs()).containsExactly(0, 0.5);
    assertThat(Math.abs(series.ys()[1] - series.ys()[0]))
        .isGreaterThan(0.8 * (chart.y().range().max() - chart.y().range().min()));
  }

  @Test
  void shouldPlaceSweptTextsInTheOrderOfTheFile() throws Exception {
    Chart chart = chart("across=run.topology", "sweep.run.topology=[ring, complete]");

    assertThat(chart.allSeries().get(0).ys())
        .containsExactly(results.get(0).measured().mean(), results.get(1).measured().mean());
  }

  @Test
  void shouldKeepToTheLimitsAndLabelsOfTheFileAndCountThePointsBeyond() throws Exception {
    Chart chart =
        chart(
            "sweep.steps.batch=[2, 4, 8]",
            "axes.worst-loss={min = 0, max = 50, label = Loss}",
            "axes.steps.batch.max=5");

    assertThat(chart.y().title()).isEqualTo("Loss");
    assertThat(List.of(chart.y().range().min(), chart.y().range().max(), chart.x().range().max()))
        .containsExactly(0.0, 50.0, 5.0);
    assertThat(chart.title()).isEqualTo("measured; 1 point not shown");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "axes.worst-los.min=1 | did you mean axes.worst-loss.min?",
        "axes.worst-loss.min=low | axes.worst-loss.min = low: must be a number",
        "axes.worst-loss.min=0 | above 0 on a logarithmic axis",
        "axes.curves={min = 2, max = 1} | axes.curves.max = 1: must be above min"
      })
  void shouldRefuseAnAxisThatCannotBeDrawn(String set, String message) {
    assertThatThrownBy(() -> open("vertical=logarithmic", set)).hasMessageContaining(message);
  }

  private Chart chart(String... sets) throws IOException, InterruptedException {
    experiment = open(sets);
    SweepRows rows = SweepRows.open(directory, experiment, Versions.starling());
    SweepRunner.run(experiment, rows, 1, (done, total, share) -> {});
    FinishedSweep sweep = rows.finish();
    results = SweepResult.all(sweep);
    SeriesNotes notes =
        new SeriesNotes(new DerivedRates(experiment), IneffectiveKeys.byPoint(sweep));
    SweepChart chart = new SweepChart(experiment, experiment.figures().get(0), results, notes);
    assertThat(chart.plot("mine").toSvg()).doesNotContain("NaN");
    return chart.chart();
  }

  private Experiment open(String... sets) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("mine.conf"),
            """
            claim = c
            refuted-by = r
            engine = learners
            measure = worst-loss
            seeds = 1
            sweep {
              run { learners = 4, model = softmax, updates = 60 }
              data { source = "synthetic:teacher?samples=200", split = iid }
              clock.kind = paced
            }
            """);
    return ExperimentCatalogue.open(
        file.toString(), List.of(sets), OptionalInt.empty(), new VirtualTrials());
  }
}
