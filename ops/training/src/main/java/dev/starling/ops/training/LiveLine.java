package dev.starling.ops.training;

import static dev.starling.ops.text.FactList.clause;
import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.percent;

import dev.starling.measure.AchievedGossip;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.RunProgress;
import dev.starling.measure.Spread;
import dev.starling.measure.Symptom;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.RunDescription;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The verbose progress line: time, the updates per learner, worst/median/best accuracy (or loss),
 * measured and predicted staleness (also in SGD steps if an update has several), achieved and
 * required gossip rate λ, predicted staleness under back-pressure, throughput and dropped frames.
 * Labels are abbreviated one by one until the line fits; 80 columns suffice. Keeps the previous
 * sample to compute rates. Not thread-safe.
 */
final class LiveLine implements ProgressLine {
  private static final String GAP = "  ";

  /** Abbreviations, in the order in which they are applied: least information lost first. */
  private static final String[][] SHORTER = {
    {" updates", ""},
    {" left", ""},
    {" dropped", " dr"},
    {" steps", " st"},
    {" of ", "/"},
    {" p99 ", "/"},
    {" MB/s", "MB/s"},
    {GAP, " "},
    {"acc ", ""},
    {"%", ""},
    {",", ""},
  };

  private final TimeLeft timeLeft;
  private final int learners;
  private double lastSeconds;
  private long lastBytes;
  private double bytesPerSecond = Double.NaN;

  LiveLine(RunDescription run) {
    timeLeft = new TimeLeft(run);
    learners = run.learners();
  }

  @Override
  public String render(RunProgress now, int width) {
    noteBytes(now);
    List<String> parts = parts(now);
    String line = String.join(GAP, parts);
    if (learners > 1) {
      lastLearners(now, parts);
    }
    String whole = String.join(GAP, parts);
    if (whole.length() <= width) {
      return whole;
    }
    for (int i = 0; line.length() > width && i < SHORTER.length; i++) {
      line = line.replace(SHORTER[i][0], SHORTER[i][1]);
    }
    return line.substring(0, Math.min(width, line.length()));
  }

  private List<String> parts(RunProgress now) {
    List<String> parts = new ArrayList<>();
    parts.add(time(now));
    parts.add(updates(now));
    parts.add(score(now));
    if (now.quarantined() > 0) {
      parts.add(now.quarantined() + " diverged");
    }
    if (learners > 1) {
      if (now.learners() != learners) {
        parts.add("n " + now.learners());
      }
      parts.add(staleness(now));
      parts.add(gossipRate(now));
      parts.add(NumberFormats.megabytes(bytesPerSecond) + " MB/s");
      parts.add(count(now.totals().droppedFrames()) + " dropped");
    }
    return parts;
  }

  private String time(RunProgress now) {
    String elapsed = NumberFormats.clock(now.elapsedSeconds());
    double left = timeLeft.seconds(now);
    return Double.isFinite(left) ? elapsed + " (" + NumberFormats.clock(left) + " left)" : elapsed;
  }

  private String updates(RunProgress now) {
    String made = count(timeLeft.updates(now));
    long planned = timeLeft.plannedUpdates(now);
    return planned > 0 ? made + "/" + count(planned) + " updates" : made + " updates";
  }

  private static String score(RunProgress now) {
    String builtIn =
        Double.isNaN(now.accuracyMedian())
            ? loss(now.lossMin(), now.lossMedian(), now.lossMax())
            : accuracy(now.accuracyMin(), now.accuracyMedian(), now.accuracyMax());
    return now.metrics().stream()
        .map(each -> GAP + PlainLine.metric(each.name(), each.median()))
        .collect(Collectors.joining("", builtIn, ""));
  }

  private static String loss(double min, double median, double max) {
    return "loss " + compact(min) + "/" + compact(median) + "/" + compact(max);
  }

  private static String accuracy(double min, double median, double max) {
    return "acc " + percent(min) + "/" + percent(median) + "/" + percent(max) + "%";
  }

  /** Formats the time, updates, quality and staleness of a simulation. */
  static String of(MetricsRow row) {
    Spread accuracy = row.accuracy();
    Spread loss = row.loss();
    String line = fixed(row.seconds(), 1) + " s  " + count(row.updatesMin()) + " updates";
    if (accuracy != null) {
      line += GAP + accuracy(accuracy.min(), accuracy.median(), accuracy.max());
    } else if (loss != null) {
      line += GAP + loss(loss.min(), loss.median(), loss.max());
    }
    return (line + GAP + PlainLine.metrics(row)).stripTrailing()
        + clause("  S %s", row.number(MetricsColumn.STALENESS_MEAN), 2);
  }

  private static String staleness(RunProgress now) {
    boolean hasSeveralSteps = now.stalenessSteps() > now.stalenessRecent();
    return "S %s p99 %s"
            .formatted(
                fixed(now.staleness().latestMean(), 2), fixed(now.staleness().latestP99(), 0))
        + clause(" pred %s", now.stalenessLaw(), 2)
        + (hasSeveralSteps ? clause(" (%s steps)", now.stalenessSteps(), 1) : "");
  }

  /** Adds the stalest learner, and the slowest one only if it has a diagnosed cause. */
  private static void lastLearners(RunProgress now, List<String> parts) {
    LearnerDiagnosis stalest = now.stalest();
    LearnerDiagnosis slowest = now.slowest();
    if (stalest.isKnown()) {
      parts.add(
          "stalest " + stalest.learner() + ": " + fixed(stalest.staleness(), 1) + cause(stalest));
    }
    if (slowest.isKnown() && slowest.symptom() != Symptom.NONE) {
      parts.add("slowest " + slowest.learner() + ":" + cause(slowest));
    }
  }

  private static String cause(LearnerDiagnosis of) {
    return of.symptom() == Symptom.NONE
        ? ""
        : " " + of.symptom().cause().name().toLowerCase(Locale.ROOT);
  }

  private static String gossipRate(RunProgress now) {
    double asked =
        Double.isNaN(now.gossipRateRequired()) ? now.gossipRateAsked() : now.gossipRateRequired();
    String rate = "λ " + compact(now.gossipRate()) + " of " + compact(asked);
    return now.achieved().clamped() == 0 ? rate : rate + clamped(now.achieved());
  }

  /** Formats the gossip rate achieved under back-pressure. */
  private static String clamped(AchievedGossip achieved) {
    String share =
        achieved.clamped() == achieved.learners()
            ? ""
            : " " + achieved.clamped() + "/" + achieved.learners();
    return ", limited%s to %s".formatted(share, compact(achieved.rate()));
  }

  private void noteBytes(RunProgress now) {
    double seconds = now.elapsedSeconds() - lastSeconds;
    long bytes = now.totals().get(LaneCounter.BYTES_SENT);
    if (seconds > 0) {
      bytesPerSecond = (bytes - lastBytes) / seconds;
      lastSeconds = now.elapsedSeconds();
      lastBytes = bytes;
    }
  }
}
