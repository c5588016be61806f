package dev.starling.ops.report.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.ops.process.Versions;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.sweep.FinishedSweep;
import dev.starling.sim.sweep.IneffectiveKeys;
import dev.starling.sim.sweep.LearningRates;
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
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Runs small sweeps with the seed 1, and inspects the chart of their first metric. */
class SweepChartTest {
  @TempDir private Path directory;

  private Experiment experiment;
  private List<SweepResult> results;

  @Test
  void shouldMarkASeriesThatIgnoresTheSweptKeyAndGiveItNoTheory() throws Exception {
    SweepCanvas chart =
        chart(
            "measure=staleness",
            "sweep.algorithm.name=[gossip, swift]",
            "sweep.gossip.staleness-target=[1, 4]");

    assertThat(chart.getSeriesMap().keySet())
        .containsExactly(
            "algorithm = gossip, theory",
            "algorithm = gossip",
            "algorithm = swift\nignores gossip.staleness-target");
  }

  @Test
  void shouldDrawTheTheoryOfASinglePoint() throws Exception {
    XYSeries theory = chart("measure=staleness").getSeriesMap().get("measured, theory");

    assertThat(theory.getYData()).containsExactly(1);
    assertThat(theory.getMarker()).isNotEqualTo(SeriesMarkers.NONE);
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

    assertThat(chart(arms).getSeriesMap().keySet()).containsExactly("a (lr 0.3)", "b (lr 0.01)");
    assertThat(new SweepTable(experiment, results).cells())
        .extracting(row -> row.get(2))
        .containsExactly("lr", "0.3", "0.01");
    assertThat(SweepSummary.csv(experiment, results).lines())
        .map(line -> line.substring(line.lastIndexOf(',') + 1))
        .containsExactly("learning_rate", "0.3", "0.01");
    assertThat(new LearningRates(open(arms, "sweep.steps.size=[0.1, 0.2]")).differ()).isFalse();
    assertThat(new LearningRates(open("sweep.steps.batch=[2, 4]")).differ()).isFalse();
  }

  @Test
  void shouldDrawEachArmAsOneCurveAgainstAMeasuredMetric() throws Exception {
    SweepCanvas chart =
        chart(
            "measure=[worst-loss, staleness]",
            "against=staleness",
            "arms=[{label = target, gossip.staleness-target = [1, 2, 4]}, {label = latency, network.latency = [none, \"fixed:0.1\", \"fixed:0.2\"]}]");

    assertThat(chart.getSeriesMap().keySet()).containsExactly("target", "latency");
    assertThat(chart.getSeriesMap().values())
        .allSatisfy(series -> assertThat(series.getXData()).hasSize(3).isSorted());
  }

  @Test
  void shouldFitBothAxesToTheDataAndKeepASweptZero() throws Exception {
    SweepCanvas chart = chart("sweep.network.loss=[0, 0.5]");

    XYSeries series = chart.getSeriesMap().get("measured");
    assertThat(series.getXData()).containsExactly(0, 0.5);
    assertThat(series.getYMax() - series.getYMin())
        .isGreaterThan(0.8 * (chart.getStyler().getYAxisMax() - chart.getStyler().getYAxisMin()));
  }

  @Test
  void shouldPlaceSweptTextsInTheOrderOfTheFile() throws Exception {
    SweepCanvas chart = chart("across=run.topology", "sweep.run.topology=[ring, complete]");

    assertThat(chart.getSeriesMap().get("measured").getYData())
        .containsExactly(results.get(0).measured().mean(), results.get(1).measured().mean());
  }

  @Test
  void shouldKeepToTheLimitsAndLabelsOfTheFileAndCountThePointsBeyond() throws Exception {
    SweepCanvas chart =
        chart(
            "sweep.steps.batch=[2, 4, 8]",
            "axes.worst-loss={min = 0, max = 50, label = Loss}",
            "axes.steps.batch.max=5");

    assertThat(chart.getYAxisTitle()).isEqualTo("Loss");
    assertThat(
            List.of(
                chart.getStyler().getYAxisMin(),
                chart.getStyler().getYAxisMax(),
                chart.getStyler().getXAxisMax()))
        .containsExactly(0.0, 50.0, 5.0);
    assertThat(chart.getTitle()).isEqualTo("measured; 1 point not shown");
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

  private SweepCanvas chart(String... sets) throws IOException, InterruptedException {
    experiment = open(sets);
    SweepRows rows = SweepRows.open(directory, experiment, Versions.starling());
    SweepRunner.run(experiment, rows, 1, (done, total, share) -> {});
    FinishedSweep sweep = rows.finish();
    results = SweepResult.all(sweep);
    SeriesNotes notes =
        new SeriesNotes(new LearningRates(experiment), IneffectiveKeys.byPoint(sweep));
    SweepChart chart = new SweepChart(experiment, experiment.figures().get(0), results, notes);
    assertThat(chart.plot("mine").toSvg()).doesNotContain("NaN");
    return chart.canvas();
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
