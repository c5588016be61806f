package dev.starling.ops.training;

import dev.starling.measure.RunProgress;
import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.RunDescription;
import dev.starling.summary.Clamp;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The default progress line, free of internal terms: percentage done, time left and model quality.
 * Trailing fields are dropped until the line fits. Immutable.
 */
final class PlainLine implements ProgressLine {
  private static final String GAP = "  ";

  private final TimeLeft timeLeft;
  private final int learners;

  PlainLine(RunDescription run) {
    timeLeft = new TimeLeft(run);
    learners = run.learners();
  }

  @Override
  public String render(RunProgress now, int width) {
    List<String> parts = new ArrayList<>(List.of(progress(now)));
    if (!Double.isNaN(now.accuracyMedian())) {
      parts.add(accuracy(now.accuracyMedian(), now.accuracyMin(), learners));
    } else if (!Double.isNaN(now.lossMedian())) {
      parts.add(loss(now.lossMedian(), now.lossMax(), learners));
    }
    now.metrics().forEach(each -> parts.add(metric(each.name(), each.median())));
    if (now.quarantined() > 0) {
      parts.add(NumberFormats.learners(now.quarantined()) + " diverged");
    }
    if (now.learners() != learners) {
      parts.add(
          "%s of %s online"
              .formatted(NumberFormats.count(now.learners()), NumberFormats.learners(learners)));
    }
    if (now.achieved().clampedShare() >= Clamp.SIGNIFICANT_SHARE) {
      parts.add("gossip is limited by back-pressure");
    }
    parts.add(NumberFormats.count(timeLeft.updates(now)) + " updates each");
    while (parts.size() > 1 && String.join(GAP, parts).length() > width) {
      parts.remove(parts.size() - 1);
    }
    String line = String.join(GAP, parts);
    return line.substring(0, Math.min(width, line.length()));
  }

  /** Formats quality and updates only, for a run whose percentage done is shown separately. */
  static String of(MetricsRow row, int learners) {
    String updates = metrics(row) + NumberFormats.count(row.updatesMin()) + " updates each";
    Spread accuracy = row.accuracy();
    Spread loss = row.loss();
    if (accuracy != null) {
      return accuracy(accuracy.median(), accuracy.min(), learners) + GAP + updates;
    }
    return loss == null ? updates : loss(loss.median(), loss.max(), learners) + GAP + updates;
  }

  /** Returns the median of each of the user's metrics, each followed by a gap. */
  static String metrics(MetricsRow row) {
    return row.custom().entrySet().stream()
        .map(each -> metric(each.getKey(), each.getValue().median()) + GAP)
        .collect(Collectors.joining());
  }

  static String metric(String name, double value) {
    return name + " " + NumberFormats.compact(value);
  }

  private String progress(RunProgress now) {
    double elapsed = now.elapsedSeconds();
    double left = timeLeft.seconds(now);
    return Double.isFinite(left)
        ? "%3.0f %%  %s left".formatted(100 * elapsed / (elapsed + left), NumberFormats.clock(left))
        : "after " + NumberFormats.clock(elapsed);
  }

  private static String accuracy(double median, double worst, int learners) {
    String own = "accuracy " + NumberFormats.percent(median) + " %";
    return learners == 1 ? own : own + " (worst learner " + NumberFormats.percent(worst) + " %)";
  }

  private static String loss(double median, double worst, int learners) {
    String own = "loss " + NumberFormats.compact(median);
    return learners == 1 ? own : own + " (worst learner " + NumberFormats.compact(worst) + ")";
  }
}
