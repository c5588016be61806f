package dev.starling.ops.text;

import static dev.starling.ops.text.FactList.clause;
import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.gossiprate.StalenessLaw;
import dev.starling.summary.ControlSummary;
import dev.starling.summary.InformationAge;
import dev.starling.summary.LaggingLearner;
import dev.starling.summary.LearnerNames;
import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.RunSummary;
import dev.starling.summary.Settling;

/**
 * Words the staleness section of a run summary. Stateless.
 *
 * <p>Where a controller counts several steps as one update, the line gives the staleness in steps,
 * then in those gossip periods, and then their mean length. The length varies during a run, so the
 * last two multiply only roughly to the first.
 */
public final class StalenessText {
  /** Staleness above this multiple of the target has missed it. */
  private static final double MISSED = 1.1;

  private StalenessText() {}

  /** Appends the staleness and its settling times; nothing if they are unknown. */
  public static void add(RunSummary summary, FactList facts) {
    if (summary.staleness() != null) {
      staleness(summary, facts);
    }
    if (summary.settling() != null) {
      settling(summary.settling(), facts);
    }
    if (summary.anchor() != null) {
      facts.topic("anchor");
      facts.detail(
          "trails the pushed model by %s updates; %s steps pending",
          fixed(summary.anchor().lagUpdates(), 1), fixed(summary.anchor().pendingSteps(), 2));
    }
  }

  private static void staleness(RunSummary summary, FactList facts) {
    MeasuredStaleness staleness = summary.staleness();
    if (staleness.mean() == null) {
      facts.put("staleness", "not measured: the run was too short");
      return;
    }
    String mean =
        summary.isStalenessInSteps()
            ? inSteps(staleness, summary.gossip().control())
            : inUpdates(staleness) + law(staleness, summary.run().topology());
    String caveat = staleness.tooShort() == null ? "" : "; run too short for a reliable estimate";
    facts.put("staleness", mean + caveat);
    if (!summary.isStalenessInSteps() && staleness.target() != null && staleness.local() != null) {
      // The learners' own samples lack the updates that are made during a push's flight.
      double lag = staleness.mean() - staleness.local();
      if (isComplete(summary.run().topology())
          && staleness.mean() > MISSED * staleness.target()
          && StalenessLaw.latencyFloor(summary.run().learners(), lag) > staleness.target()) {
        facts.add(
            "latency puts the target out of reach: a learner makes %s updates while a push is in flight",
            compact(lag));
      }
    }
    facts.detail(
        "median %s, p99 %s, max %s, highest learner mean %s, learners' local estimate %s",
        compact(staleness.p50()),
        compact(staleness.p99()),
        compact(staleness.max()),
        compact(staleness.worstHolder()),
        compact(staleness.local()));
    if (staleness.neverHeard() != null && staleness.neverHeard() > 0) {
      facts.detail(
          "%,d learner pairs have seen none of each other's updates: coverage %s",
          staleness.neverHeard(), share(staleness.coverage()));
    }
    InformationAge age = staleness.age();
    if (age != null) {
      facts.detail(
          "age of information %s ms, of which %s ms in transit%s",
          compact(age.mean()), compact(age.travelled()), clause(" (predicted %s)", age.law()));
    }
    LaggingLearner stalest = staleness.stalest();
    if (stalest != null && stalest.staleness() != null) {
      String name = LearnerNames.of(stalest.learner(), summary.clientNames());
      facts.topic("stalest");
      facts.detail(
          "learner %s: %s updates, %s", name, fixed(stalest.staleness(), 2), Symptoms.why(stalest));
    }
  }

  /** Gives the staleness in SGD steps too, unless an update is one step. */
  private static String inUpdates(MeasuredStaleness staleness) {
    boolean differs =
        staleness.steps() != null && Math.abs(staleness.steps() - staleness.mean()) > 1e-3;
    String steps = differs ? fixed(staleness.steps(), 2) + " SGD steps or " : "";
    return steps + fixed(staleness.mean(), 3) + clause(" ± %s", staleness.se(), 3) + " updates";
  }

  /** Leaves out the target, which an update that grows with the staleness would always meet. */
  private static String inSteps(MeasuredStaleness staleness, ControlSummary control) {
    return "%s SGD steps%s%s; %s gossip periods of %s steps"
        .formatted(
            fixed(staleness.steps(), 1),
            control.leftStalenessToLink() ? ", set by the link" : "",
            clause(" (bound %s)", control.maxStaleness()),
            fixed(staleness.mean(), 2),
            fixed(control.stepsPerUpdate(), 1));
  }

  private static String law(MeasuredStaleness staleness, String topology) {
    String proviso =
        Boolean.TRUE.equals(staleness.lawIsBound()) ? " for equal speeds and no delay" : "";
    String law = clause("predicted %s" + proviso, staleness.law(), 3);
    String scope = isComplete(topology) ? "" : " between neighbours";
    String target = clause("target %s" + scope, staleness.target());
    String both = law.isEmpty() || target.isEmpty() ? law + target : law + ", " + target;
    return both.isEmpty() ? "" : " (" + both + ")";
  }

  private static boolean isComplete(String topology) {
    return topology == null || topology.equals("complete");
  }

  private static void settling(Settling settling, FactList facts) {
    facts.topic("settling");
    facts.add(
        "within ±%.0f %% of the target, moving average over %s s",
        100 * settling.band(), compact(settling.windowSeconds()));
    for (Settling.Change change : settling.changes()) {
      Double seconds = change.settlingSeconds();
      facts.add(
          "%s s, %s: %s; overshoot %s, undershoot %s",
          fixed(change.atSeconds(), 1),
          change.event(),
          seconds == null ? "did not settle" : "after " + fixed(seconds, 1) + " s",
          share(change.overshoot()),
          share(change.undershoot()));
    }
  }
}
