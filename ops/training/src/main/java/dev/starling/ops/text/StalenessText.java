package dev.starling.ops.text;

import static dev.starling.ops.text.SummaryLines.figure;

import dev.starling.summary.ControlSummary;
import dev.starling.summary.InformationAge;
import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunSummary;
import dev.starling.summary.Settling;

/**
 * Formats the staleness section of a run summary. Not thread-safe.
 *
 * <p>Where a controller counts several steps as one update, the line gives the staleness in steps,
 * then in those gossip periods, and then their mean length. The length varies during a run, so the
 * last two multiply only roughly to the first.
 */
final class StalenessText {
  private final SummaryLines lines;

  private StalenessText(SummaryLines lines) {
    this.lines = lines;
  }

  /** Appends the available staleness metrics to {@code lines}. */
  static void add(RunSummary summary, SummaryLines lines) {
    StalenessText text = new StalenessText(lines);
    if (summary.staleness() != null) {
      text.staleness(summary);
    }
    if (summary.settling() != null) {
      text.settling(summary.settling());
    }
  }

  private void staleness(RunSummary summary) {
    MeasuredStaleness staleness = summary.staleness();
    if (staleness.mean() == null) {
      lines.add("staleness", "not measured: the run was too short");
      return;
    }
    lines.add(
        "staleness",
        "%s%s",
        summary.isStalenessInSteps()
            ? inSteps(staleness, summary.gossip().control())
            : inUpdates(staleness, summary.run().topology()),
        staleness.tooShort() == null ? "" : "; run too short for a reliable estimate");
    lines.detail(
        "",
        "median %s, p99 %s, max %s, highest learner mean %s, learners' local estimate %s",
        figure(staleness.p50()),
        figure(staleness.p99()),
        figure(staleness.max()),
        figure(staleness.worstHolder()),
        figure(staleness.local()));
    if (staleness.neverHeard() != null && staleness.neverHeard() > 0) {
      lines.detail(
          "",
          "%s learner pairs have seen none of each other's updates: coverage %s %%",
          NumberFormats.count(staleness.neverHeard()),
          NumberFormats.percent(staleness.coverage()));
    }
    if (staleness.age() != null) {
      age(staleness.age());
    }
    if (staleness.stalest() != null && staleness.stalest().staleness() != null) {
      lines.last(
          "stalest",
          staleness.stalest(),
          summary.clientNames(),
          NumberFormats.fixed(staleness.stalest().staleness(), 2) + " updates");
    }
  }

  private static String inUpdates(MeasuredStaleness staleness, String topology) {
    return "%s%s%s updates%s"
        .formatted(
            steps(staleness),
            NumberFormats.fixed(staleness.mean(), 3),
            staleness.se() == null ? "" : " ± " + NumberFormats.fixed(staleness.se(), 3),
            law(staleness, topology));
  }

  /** Leaves out the target, which an update that grows with the staleness would always meet. */
  private static String inSteps(MeasuredStaleness staleness, ControlSummary control) {
    String cause = control.leftStalenessToLink() ? ", set by the link" : "";
    return "%s SGD steps%s%s; %s gossip periods of %s steps"
        .formatted(
            NumberFormats.fixed(staleness.steps(), 1),
            cause,
            control.maxStaleness() == null ? "" : " (bound " + figure(control.maxStaleness()) + ")",
            NumberFormats.fixed(staleness.mean(), 2),
            NumberFormats.fixed(control.stepsPerUpdate(), 1));
  }

  private void age(InformationAge age) {
    lines.detail(
        "",
        "age of information %s ms, of which %s ms in transit%s",
        figure(age.mean()),
        figure(age.travelled()),
        age.law() == null ? "" : " (predicted " + figure(age.law()) + ")");
  }

  /** Returns the staleness in SGD steps, unless an update is one step. */
  private static String steps(MeasuredStaleness staleness) {
    boolean differs =
        staleness.steps() != null && Math.abs(staleness.steps() - staleness.mean()) > 1e-3;
    return differs ? NumberFormats.fixed(staleness.steps(), 2) + " SGD steps or " : "";
  }

  private static String law(MeasuredStaleness staleness, String topology) {
    String law =
        staleness.law() == null
            ? ""
            : "predicted "
                + NumberFormats.fixed(staleness.law(), 3)
                + (Boolean.TRUE.equals(staleness.lawIsBound())
                    ? " for equal speeds and no delay"
                    : "");
    String scope = topology == null || topology.equals("complete") ? "" : " between neighbours";
    String target =
        staleness.target() == null
            ? ""
            : "target " + NumberFormats.compact(staleness.target()) + scope;
    String both = law.isEmpty() || target.isEmpty() ? law + target : law + ", " + target;
    return both.isEmpty() ? "" : " (" + both + ")";
  }

  private void settling(Settling settling) {
    lines.add(
        "settling",
        "within ±%.0f %% of the target, moving average over %s s",
        100 * settling.band(),
        NumberFormats.compact(settling.windowSeconds()));
    for (Settling.Change change : settling.changes()) {
      lines.add(
          "",
          "%s s, %s: %s; overshoot %s %%, undershoot %s %%",
          NumberFormats.fixed(change.atSeconds(), 1),
          change.event(),
          change.settlingSeconds() == null
              ? "did not settle"
              : "after " + NumberFormats.fixed(change.settlingSeconds(), 1) + " s",
          NumberFormats.percent(change.overshoot()),
          NumberFormats.percent(change.undershoot()));
    }
  }
}
