package dev.starling.ops.report;

import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.MetricsRow.Gossip;
import dev.starling.metrics.MetricsRow.Staleness;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.report.CurveChart.Pen;
import dev.starling.ops.results.ReportInput;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.InformationAge;
import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunSummary;
import dev.starling.summary.Settling;
import dev.starling.summary.Spread;
import java.awt.Color;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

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

  private Plots() {}

  /** Returns all available plots in report order, with accuracy and loss against every x axis. */
  public static List<Plot> all(ReportInput input) {
    List<Optional<Plot>> plots = new ArrayList<>();
    for (XAxis axis : XAxis.values()) {
      plots.add(accuracy(input, axis));
    }
    for (XAxis axis : XAxis.values()) {
      plots.add(loss(input, axis));
    }
    plots.add(comparison(input, XAxis.UPDATES));
    plots.add(staleness(input, XAxis.SECONDS));
    plots.add(gossipRate(input, XAxis.SECONDS));
    plots.add(ShareChart.updates(input.staleness()));
    plots.add(ShareChart.ages(input.staleness(), age(input.summary())));
    plots.add(LinkMap.plot(input.staleness()));
    plots.add(consensus(input, XAxis.SECONDS));
    plots.add(split(input));
    return plots.stream().flatMap(Optional::stream).toList();
  }

  /** Plots the learners' validation accuracy with the centralised and local-only baselines. */
  public static Optional<Plot> accuracy(ReportInput input, XAxis axis) {
    List<MetricsRow> rows = input.metrics().rows();
    BaselineSummary bounds = input.summary().bounds();
    Double centralised = percent(centralised(bounds));
    Double isolated = percent(isolated(bounds));
    CurveChart chart =
        new CurveChart(axis, "validation accuracy (%)", rows)
            .band("all learners", rows, row -> percent(row.accuracy()), Palette.BLUE)
            .line(
                "median" + last(rows, accuracy(Spread::median)),
                rows,
                accuracy(Spread::median),
                Palette.BLUE,
                Pen.BOLD)
            .line(
                "worst" + last(rows, accuracy(Spread::min)),
                rows,
                accuracy(Spread::min),
                Palette.INK,
                Pen.THIN)
            .level("centralised SGD" + value(centralised), centralised, Palette.GREEN, Pen.DASHED)
            .level("local-only, median" + value(isolated), isolated, Palette.VERMILLION, Pen.DOTTED)
            .fitted(100);
    return plot(
        chart,
        "accuracy-" + name(axis),
        axis == XAxis.SECONDS
            ? "Validation accuracy against seconds: the band spans all learners, each with its own"
                + " model. Numbers are the last values"
                + (centralised == null && isolated == null
                    ? "."
                    : "; the baselines are measured on the validation set too.")
            : "Validation accuracy against " + axis.words() + ".");
  }

  /** Plots the learners' validation loss. */
  public static Optional<Plot> loss(ReportInput input, XAxis axis) {
    List<MetricsRow> rows = input.metrics().rows();
    CurveChart chart =
        new CurveChart(axis, "validation loss", rows)
            .band("all learners", rows, MetricsRow::loss, Palette.BLUE)
            .line("median learner", rows, loss(Spread::median), Palette.BLUE, Pen.BOLD)
            .line("worst learner", rows, loss(Spread::max), Palette.INK, Pen.THIN);
    if (input.summary().accuracy() == null) {
      BaselineSummary bounds = input.summary().bounds();
      chart
          .level("centralised SGD", centralised(bounds), Palette.GREEN, Pen.DASHED)
          .level("local-only, median", isolated(bounds), Palette.VERMILLION, Pen.DOTTED);
    }
    return plot(
        chart.fitted(),
        "loss-" + name(axis),
        "Validation loss against " + axis.words() + ": the band spans all learners.");
  }

  /** Plots validation accuracy, or loss for regression, of this run and the comparison runs. */
  public static Optional<Plot> comparison(ReportInput input, XAxis axis) {
    if (input.others().isEmpty()) {
      return Optional.empty();
    }
    List<MetricsSeries> runs = new ArrayList<>(List.of(input.metrics()));
    runs.addAll(input.others());
    return comparison(runs, input.summary().accuracy() != null, axis);
  }

  /**
   * Overlays the validation accuracy or loss of several runs.
   *
   * @param accuracy true to plot accuracy, false to plot loss
   */
  public static Optional<Plot> comparison(List<MetricsSeries> runs, boolean accuracy, XAxis axis) {
    List<MetricsRow> all = runs.stream().flatMap(run -> run.rows().stream()).toList();
    CurveChart chart =
        new CurveChart(axis, accuracy ? "validation accuracy (%)" : "validation loss", all);
    boolean shaded = runs.size() <= BANDS_MAX;
    for (int i = 0; i < runs.size(); i++) {
      compare(chart, runs.get(i), i, accuracy, shaded);
    }
    chart.remark("thick: median learner, thin: worst" + (shaded ? ", band: all" : ""));
    return plot(
        accuracy ? chart.fitted(100) : chart.fitted(),
        "comparison-" + name(axis),
        "Runs against "
            + axis.words()
            + ": median learner (thick), worst learner (thin)"
            + (shaded ? ", all learners (band)." : "."));
  }

  /** Plots measured staleness with its analytical prediction. */
  public static Optional<Plot> staleness(ReportInput input, XAxis axis) {
    List<MetricsRow> rows = input.metrics().rows();
    MeasuredStaleness summary = input.summary().staleness();
    Double target = summary == null ? null : summary.target();
    CurveChart chart =
        new CurveChart(axis, "staleness (updates)", rows)
            .line("mean over pairs", rows, staleness(Plots::steadiest), Palette.BLUE, Pen.BOLD)
            .line("99th percentile", rows, staleness(Staleness::p99), Palette.PURPLE, Pen.THIN)
            .line("local estimate", rows, staleness(Staleness::local), Palette.GREEN, Pen.THIN)
            .line("predicted", rows, staleness(Staleness::law), Palette.VERMILLION, Pen.DASHED)
            .level("target", target, Palette.QUIET, Pen.DOTTED);
    Settling settling = input.summary().settling();
    if (settling == null || axis != XAxis.SECONDS) {
      chart.fromZero();
    } else {
      // A learner that has just joined lacks all updates, and that peak would dwarf the rest.
      chart
          .fromZero(SETTLING_TARGETS * target)
          .marks("change", settling.changes().stream().map(Settling.Change::atSeconds).toList());
    }
    return plot(
        chart,
        "staleness-" + name(axis),
        "Number of a peer's updates that a learner has not yet mixed: the exact value, the learners' local estimate from received pushes, and the prediction for the achieved rates.");
  }

  /** Plots the achieved gossip rate with the rate that the staleness target requires. */
  public static Optional<Plot> gossipRate(ReportInput input, XAxis axis) {
    List<MetricsRow> rows = input.metrics().rows();
    CurveChart chart =
        new CurveChart(axis, "gossip rate λ (pushes/s per learner)", rows)
            .line("achieved", rows, gossip(Gossip::rate), Palette.BLUE, Pen.BOLD)
            .line(
                "required for the target",
                rows,
                gossip(Gossip::required),
                Palette.VERMILLION,
                Pen.DASHED)
            .fromZero();
    return plot(
        chart,
        "gossip-rate-" + name(axis),
        "Completely mixed pushes per second and per learner, and the rate required for the staleness target.");
  }

  /** Plots the consensus distance on a logarithmic axis, omitting rows where it is 0. */
  public static Optional<Plot> consensus(ReportInput input, XAxis axis) {
    List<MetricsRow> rows =
        input.metrics().rows().stream()
            .filter(row -> row.consensusRms() != null && row.consensusRms() > 0)
            .toList();
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    CurveChart chart =
        new CurveChart(axis, "consensus distance (rms, log scale)", rows)
            .line(
                "distance to the mean model",
                rows,
                MetricsRow::consensusRms,
                Palette.BLUE,
                Pen.BOLD)
            .logarithmic();
    return plot(
        chart,
        "consensus-" + name(axis),
        "Root mean square distance of the learners' parameters to the mean model; 0 means full consensus.");
  }

  /** Plots the sample counts by learner and class as a heat map. */
  public static Optional<Plot> split(ReportInput input) {
    return Optional.ofNullable(input.split()).flatMap(SplitMap::plot);
  }

  private static void compare(
      CurveChart chart, MetricsSeries run, int index, boolean accuracy, boolean shaded) {
    List<MetricsRow> rows = run.rows();
    Color color = Palette.RUNS.get(index % Palette.RUNS.size());
    if (shaded) {
      chart.shade(rows, accuracy ? row -> percent(row.accuracy()) : MetricsRow::loss, color);
    }
    chart
        .line(
            run.name(),
            rows,
            accuracy ? accuracy(Spread::median) : loss(Spread::median),
            color,
            Pen.ofRun(index))
        .line("", rows, accuracy ? accuracy(Spread::min) : loss(Spread::max), color, Pen.THIN);
  }

  private static InformationAge age(RunSummary summary) {
    return summary.staleness() == null ? null : summary.staleness().age();
  }

  private static Optional<Plot> plot(CurveChart chart, String name, String caption) {
    return chart.isEmpty() ? Optional.empty() : Optional.of(chart.plot(name, caption));
  }

  /** Returns the file name suffix for an x axis. */
  static String name(XAxis axis) {
    return axis.name().toLowerCase(Locale.ROOT);
  }

  private static Function<MetricsRow, Double> accuracy(Function<Spread, Double> part) {
    return row -> row.accuracy() == null ? null : percent(part.apply(row.accuracy()));
  }

  private static Function<MetricsRow, Double> loss(Function<Spread, Double> part) {
    return row -> row.loss() == null ? null : part.apply(row.loss());
  }

  private static Function<MetricsRow, Double> staleness(Function<Staleness, Double> part) {
    return row -> row.staleness() == null ? null : part.apply(row.staleness());
  }

  /** Prefers the mean since the previous row, which is less noisy than the instantaneous mean. */
  private static Double steadiest(Staleness staleness) {
    return staleness.recent() == null ? staleness.mean() : staleness.recent();
  }

  private static Function<MetricsRow, Double> gossip(Function<Gossip, Double> part) {
    return row -> row.gossip() == null ? null : part.apply(row.gossip());
  }

  /** Formats the last known value as a suffix for a legend label. */
  private static String last(List<MetricsRow> rows, Function<MetricsRow, Double> part) {
    return value(
        rows.stream()
            .map(part)
            .filter(Objects::nonNull)
            .reduce((first, next) -> next)
            .orElse(null));
  }

  private static String value(Double value) {
    return value == null ? "" : " " + NumberFormats.fixed(value, 1);
  }

  private static Double centralised(BaselineSummary bounds) {
    return bounds == null || bounds.validation() == null || bounds.shortenedTo() != null
        ? null
        : bounds.validation().centralised();
  }

  private static Double isolated(BaselineSummary bounds) {
    return bounds == null
            || bounds.validation() == null
            || bounds.validation().isolated() == null
            || bounds.shortenedTo() != null
        ? null
        : bounds.validation().isolated().median();
  }

  private static Double percent(Double share) {
    return share == null ? null : 100 * share;
  }

  private static Spread percent(Spread share) {
    return share == null
        ? null
        : new Spread(100 * share.min(), 100 * share.median(), 100 * share.max());
  }
}
