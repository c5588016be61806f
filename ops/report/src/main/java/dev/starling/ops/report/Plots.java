package dev.starling.ops.report;

import static dev.starling.metrics.MetricsColumn.ACCURACY_MAX;
import static dev.starling.metrics.MetricsColumn.ACCURACY_MEDIAN;
import static dev.starling.metrics.MetricsColumn.ACCURACY_MIN;
import static dev.starling.metrics.MetricsColumn.CONSENSUS_RMS;
import static dev.starling.metrics.MetricsColumn.GOSSIP_RATE;
import static dev.starling.metrics.MetricsColumn.GOSSIP_REQUIRED;
import static dev.starling.metrics.MetricsColumn.LOSS_MAX;
import static dev.starling.metrics.MetricsColumn.LOSS_MEDIAN;
import static dev.starling.metrics.MetricsColumn.LOSS_MIN;
import static dev.starling.metrics.MetricsColumn.STALENESS_LAW;
import static dev.starling.metrics.MetricsColumn.STALENESS_LOCAL;
import static dev.starling.metrics.MetricsColumn.STALENESS_MEAN;
import static dev.starling.metrics.MetricsColumn.STALENESS_P99;
import static dev.starling.metrics.MetricsColumn.STALENESS_RECENT;

import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.results.ReportInput;
import dev.starling.rundir.SplitTable;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.Settling;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds the plots of a run. Each method returns empty if the run has no data for its plot. Curves
 * show the spread over learners. Rendering needs no display, but does need fonts (on a minimal
 * Linux: {@code fontconfig} and any font). Stateless.
 */
public final class Plots {
  /** More overlapping bands would hide each other. */
  private static final int BANDS_MAX = 4;

  /** Cap on the staleness axis of a run with settling phases, in multiples of the target. */
  private static final double SETTLING_TARGETS = 6;

  /** The consensus axis clips values that are this many times below the largest. */
  private static final double CONSENSUS_RANGE = 1e5;

  private static final int SPLIT_LEARNERS_MAX = 32;

  private Plots() {}

  /** Returns all available plots in report order, with accuracy and loss against every x axis. */
  public static List<Plot> all(ReportInput input) {
    List<Optional<Plot>> plots = new ArrayList<>();
    Stream.of(XAxis.values()).forEach(axis -> plots.add(accuracy(input, axis)));
    Stream.of(XAxis.values()).forEach(axis -> plots.add(loss(input, axis)));
    input.metrics().customMetrics().forEach(name -> plots.add(custom(input, name)));
    if (!input.others().isEmpty()) {
      List<MetricsSeries> runs = new ArrayList<>(List.of(input.metrics()));
      runs.addAll(input.others());
      plots.add(comparison(runs, input.summary().accuracy() != null, XAxis.UPDATES));
    }
    MeasuredStaleness staleness = input.summary().staleness();
    plots.add(staleness(input));
    plots.add(gossipRate(input));
    plots.add(StalenessPlots.updates(input.staleness()));
    plots.add(StalenessPlots.ages(input.staleness(), staleness == null ? null : staleness.age()));
    plots.add(StalenessPlots.links(input.staleness()));
    plots.add(consensus(input));
    plots.add(split(input));
    return plots.stream().flatMap(Optional::stream).toList();
  }

  /** Plots the learners' validation accuracy with the centralised and local-only baselines. */
  static Optional<Plot> accuracy(ReportInput input, XAxis axis) {
    List<MetricsRow> rows = input.metrics().rows();
    MetricsChart chart =
        scoreChart(true, axis, rows)
            .band("all learners", ACCURACY_MIN, ACCURACY_MAX, Palette.BLUE)
            .line("median" + last(rows, ACCURACY_MEDIAN), Pen.bold(Palette.BLUE), ACCURACY_MEDIAN)
            .line("worst" + last(rows, ACCURACY_MIN), Pen.thin(Palette.INK), ACCURACY_MIN);
    boolean hasBaselines = addBaselines(chart, input.summary().bounds(), Plots::percent);
    return chart.plot(
        "accuracy",
        axis == XAxis.SECONDS
            ? "Validation accuracy against seconds: the band spans all learners, each with its own"
                + " model. Numbers are the last values"
                + (hasBaselines ? "; the baselines are measured on the validation set too." : ".")
            : "Validation accuracy against " + axis.words() + ".");
  }

  /** Plots the learners' validation loss. */
  static Optional<Plot> loss(ReportInput input, XAxis axis) {
    MetricsChart chart =
        scoreChart(false, axis, input.metrics().rows())
            .band("all learners", LOSS_MIN, LOSS_MAX, Palette.BLUE)
            .line("median learner", Pen.bold(Palette.BLUE), LOSS_MEDIAN)
            .line("worst learner", Pen.thin(Palette.INK), LOSS_MAX);
    if (input.summary().accuracy() == null) {
      addBaselines(chart, input.summary().bounds(), loss -> "");
    }
    return chart.plot(
        "loss", "Validation loss against " + axis.words() + ": the band spans all learners.");
  }

  /** Plots a metric of the user's model or algorithm. */
  private static Optional<Plot> custom(ReportInput input, String name) {
    return new MetricsChart(XAxis.UPDATES, name, 1, input.metrics().rows())
        .custom(name)
        .plot("metric-" + name, name + " during the run: the band spans all learners.");
  }

  /**
   * Overlays the validation accuracy or loss of several runs.
   *
   * @param accuracy true to plot accuracy, false to plot loss
   */
  public static Optional<Plot> comparison(List<MetricsSeries> runs, boolean accuracy, XAxis axis) {
    List<MetricsRow> all = runs.stream().flatMap(run -> run.rows().stream()).toList();
    MetricsChart chart = scoreChart(accuracy, axis, all);
    MetricsColumn worst = accuracy ? ACCURACY_MIN : LOSS_MAX;
    boolean shaded = runs.size() <= BANDS_MAX;
    for (int i = 0; i < runs.size(); i++) {
      Pen pen = Pen.ofRun(i);
      chart.from(runs.get(i).rows());
      if (shaded) {
        chart.band("", worst, accuracy ? ACCURACY_MAX : LOSS_MIN, pen.color());
      }
      chart.line(runs.get(i).name(), pen, accuracy ? ACCURACY_MEDIAN : LOSS_MEDIAN);
      chart.line("", Pen.thin(pen.color()), worst);
    }
    chart.chart().remark("thick: median learner, thin: worst" + (shaded ? ", band: all" : ""));
    return chart.plot(
        "comparison",
        "Runs against %s: median learner (thick), worst learner (thin)%s."
            .formatted(axis.words(), shaded ? ", all learners (band)" : ""));
  }

  /** Plots measured staleness with its analytical prediction. */
  private static Optional<Plot> staleness(ReportInput input) {
    MeasuredStaleness summary = input.summary().staleness();
    Double target = summary == null ? null : summary.target();
    // The mean since the previous row is less noisy than the instantaneous mean.
    MetricsChart chart =
        new MetricsChart(XAxis.SECONDS, "staleness (updates)", 1, input.metrics().rows())
            .line("mean over pairs", Pen.bold(Palette.BLUE), STALENESS_RECENT, STALENESS_MEAN)
            .line("99th percentile", Pen.thin(Palette.PURPLE), STALENESS_P99)
            .line("local estimate", Pen.thin(Palette.GREEN), STALENESS_LOCAL)
            .line("predicted", Pen.dashed(Palette.VERMILLION), STALENESS_LAW)
            .level("target", Pen.dotted(Palette.QUIET), target);
    chart.chart().y().fromZero();
    Settling settling = input.summary().settling();
    if (settling != null) {
      // A learner that has just joined lacks all updates, and that peak would dwarf the rest.
      chart.chart().y().within(0, SETTLING_TARGETS * target);
      String name = "change";
      for (Settling.Change change : settling.changes()) {
        chart.chart().vertical(name, change.atSeconds(), Pen.thin(Palette.QUIET));
        name = "";
      }
    }
    return chart.plot(
        "staleness",
        "Number of a peer's updates that a learner has not yet mixed: the exact value, the learners' local estimate from received pushes, and the prediction for the achieved rates.");
  }

  /** Plots the achieved gossip rate with the rate that the staleness target requires. */
  private static Optional<Plot> gossipRate(ReportInput input) {
    List<MetricsRow> rows = input.metrics().rows();
    MetricsChart chart =
        new MetricsChart(XAxis.SECONDS, "gossip rate λ (pushes/s per learner)", 1, rows)
            .line("achieved", Pen.bold(Palette.BLUE), GOSSIP_RATE)
            .line("required for the target", Pen.dashed(Palette.VERMILLION), GOSSIP_REQUIRED);
    chart.chart().y().fromZero();
    return chart.plot(
        "gossip-rate",
        "Completely mixed pushes per second and per learner, and the rate required for the staleness target.");
  }

  /** Plots the consensus distance on a logarithmic axis, omitting rows where it is 0. */
  private static Optional<Plot> consensus(ReportInput input) {
    List<MetricsRow> rows =
        input.metrics().rows().stream()
            .filter(row -> row.consensusRms() != null && row.consensusRms() > 0)
            .toList();
    MetricsChart chart =
        new MetricsChart(XAxis.SECONDS, "consensus distance (rms, log scale)", 1, rows);
    double largest = rows.stream().mapToDouble(MetricsRow::consensusRms).max().orElse(1);
    chart.chart().y().logarithmic(true).within(largest / CONSENSUS_RANGE, Double.POSITIVE_INFINITY);
    chart.line("distance to the mean model", Pen.bold(Palette.BLUE), CONSENSUS_RMS);
    return chart.plot(
        "consensus",
        "Root mean square distance of the learners' parameters to the mean model; 0 means full consensus.");
  }

  /** Maps the sample counts by class, for the first {@value #SPLIT_LEARNERS_MAX} learners. */
  static Optional<Plot> split(ReportInput input) {
    SplitTable split = input.split();
    if (split == null
        || split.learners() == 0
        || split.classes().isEmpty()
        || split.largest() == 0) {
      return Optional.empty();
    }
    int shown = Math.min(split.learners(), SPLIT_LEARNERS_MAX);
    List<Number[]> cells = new ArrayList<>();
    for (int learner = 0; learner < shown; learner++) {
      for (int label = 0; label < split.classes().size(); label++) {
        cells.add(new Number[] {learner, label, split.samples(learner, label)});
      }
    }
    String end =
        shown < split.learners()
            ? "; the first %d of %s learners."
                .formatted(shown, NumberFormats.count(split.learners()))
            : ".";
    List<String> names = split.classes().stream().map(ModelPlots::shortened).toList();
    DoubleFunction<String> count = samples -> NumberFormats.count(Math.round(samples));
    return Optional.of(
        new HeatMap("learner", "class", split.largest(), "samples", count)
            .plot("split", split.caption() + end, shown, names, cells));
  }

  private static MetricsChart scoreChart(boolean accuracy, XAxis axis, List<MetricsRow> rows) {
    if (!accuracy) {
      MetricsChart chart = new MetricsChart(axis, "validation loss", 1, rows);
      // The loss of a custom task may be negative.
      if (rows.stream().anyMatch(row -> row.loss() != null && row.loss().min() < 0)) {
        chart.chart().y().within(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
      }
      return chart;
    }
    MetricsChart chart = new MetricsChart(axis, "validation accuracy (%)", 100, rows);
    chart.chart().y().within(0, 100);
    return chart;
  }

  /**
   * Adds the validation scores of the baselines, unless those were trained for less than the run.
   *
   * @param suffix writes a score, which may be null, for the legend
   * @return whether there are any
   */
  private static boolean addBaselines(
      MetricsChart chart, BaselineSummary bounds, Function<Double, String> suffix) {
    if (bounds == null || bounds.validation() == null || bounds.shortenedTo() != null) {
      return false;
    }
    Double centralised = bounds.validation().centralised();
    Spread all = bounds.validation().isolated();
    Double isolated = all == null ? null : all.median();
    chart
        .level(
            "centralised SGD" + suffix.apply(centralised), Pen.dashed(Palette.GREEN), centralised)
        .level(
            "local-only, median" + suffix.apply(isolated),
            Pen.dotted(Palette.VERMILLION),
            isolated);
    return centralised != null || isolated != null;
  }

  /** Formats the last known accuracy as a suffix for a legend label. */
  private static String last(List<MetricsRow> rows, MetricsColumn column) {
    Stream<Double> known = rows.stream().map(row -> row.number(column)).filter(Objects::nonNull);
    return percent(known.reduce((first, next) -> next).orElse(null));
  }

  private static String percent(Double share) {
    return share == null ? "" : " " + NumberFormats.fixed(100 * share, 1);
  }
}
