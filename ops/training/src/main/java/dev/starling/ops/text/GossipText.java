package dev.starling.ops.text;

import static dev.starling.ops.text.FactList.clause;
import static dev.starling.summary.NumberFormats.bytes;
import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.summary.Clamp;
import dev.starling.summary.ControlSummary;
import dev.starling.summary.GossipSummary;
import dev.starling.summary.LatenessMillis;
import dev.starling.summary.UpdateSummary;

/** Words the gossip section of a run summary. Stateless. */
public final class GossipText {
  private static final double MBIT_PER_BYTE = 8e-6;

  private GossipText() {}

  /**
   * Appends the available gossip metrics to {@code facts}.
   *
   * @param updates null if unknown
   */
  static void add(GossipSummary gossip, UpdateSummary updates, FactList facts) {
    String asked =
        gossip.configuredRate() == null
            ? clause(" (required %s)", gossip.required())
            : clause(" (configured %s)", gossip.configuredRate());
    facts.detail("λ %s pushes/s per learner%s", compact(gossip.rate()), asked);
    if (gossip.required() != null && updates != null) {
      facts.detail(
          "λ/r %s, required for the target %s",
          fixed(gossip.rate() / updates.rate(), 2), fixed(gossip.required() / updates.rate(), 2));
    }
    facts.detail(
        "%,d pushes mixed, %,d partial, %,d lost, %,d busy; %s transferred",
        gossip.mixed(), gossip.partial(), gossip.lost(), gossip.busy(), bytes(gossip.bytes()));
    ControlSummary control = gossip.control();
    if (control != null && control.usedExchange()) {
      exchange(control, facts);
    } else if (control != null && control.linkBytes() > 0) {
      pushes(control, facts);
    } else if (gossip.isHeldBack()) {
      heldBack(gossip, updates, facts);
    }
    if (control != null) {
      limits(control, facts);
    }
    if (!gossip.dropped().isEmpty()) {
      StringBuilder reasons = new StringBuilder();
      gossip.dropped().forEach((reason, n) -> reasons.append("  " + reason + " " + n));
      facts.detail("frames dropped:%s", reasons);
      if (gossip.dropped().containsKey("unheld")) {
        facts.add("faults.delay filled a lane's 64 MiB delay buffer; the overflow was dropped");
      }
    }
    if (gossip.lateMs() != null) {
      facts.detail("ticks %s", late(gossip.lateMs()));
    }
    if (gossip.packing() != null) {
      compression(gossip, facts);
    }
  }

  static String late(LatenessMillis late) {
    return "p50 %s, p99 %s, max %s ms late"
        .formatted(compact(late.p50()), compact(late.p99()), compact(late.max()));
  }

  /** Says how much back-pressure limited the gossip. */
  public static String backPressure(Clamp clamp) {
    return "back-pressure from the link or lane for %s of the time: λ %s"
        .formatted(share(clamp.share()), compact(clamp.carriedRate()));
  }

  private static void heldBack(GossipSummary gossip, UpdateSummary updates, FactList facts) {
    facts.add("%s", backPressure(gossip.clamp()));
    if (gossip.required() != null && updates != null) {
      // The required gossip rate is linear in r, so the achieved rate supports this update rate.
      facts.add(
          "this gossip rate meets the staleness target at up to %s updates/s per learner",
          compact(updates.rate() * gossip.rate() / gossip.required()));
    }
  }

  private static void limits(ControlSummary control, FactList facts) {
    if (control.wasLimitedByLink()) {
      // A controller sees only that its answers are late.
      facts.add(
          "a machine that pauses looks like a slow link; starling doctor --join measures the link");
    }
    if (control.lackedCores()) {
      facts.topic("cores");
      facts.add(
          "lanes waited for a core %s of the time: stop other processes, or lower --lanes",
          share(control.coreWaitShare()));
      if (control.linkBudget() != null) {
        facts.add(
            "this load hides whether the link is a limit too; gossip took about %s Mbit/s",
            compact(megabits(control)));
      }
    }
  }

  /** Returns the link's budget in Mbit/s; null if it has none. */
  private static Double megabits(ControlSummary control) {
    return control.linkBudget() == null ? null : control.linkBudget() * MBIT_PER_BYTE;
  }

  private static void exchange(ControlSummary control, FactList facts) {
    facts.topic("network");
    facts.add(
        "machines averaged in pairs, sending models at %.0f bits per parameter; %s",
        control.bits(), limitOfExchange(control));
    if (control.madeLearnersWait()) {
      facts.add(
          "learners waited%s in %s of their steps, for fresher models (--max-staleness %s)",
          control.wasLimitedByLink() ? " for the link" : "",
          share(control.slowedShare()),
          compact(control.maxStaleness()));
    } else if (control.leftStalenessToLink() && control.maxStaleness() == null) {
      facts.add("for fresher models, --max-staleness STEPS makes learners wait for the link");
    }
  }

  private static String limitOfExchange(ControlSummary control) {
    String effect = control.madeLearnersWait() ? " limited the exchange" : " set the staleness";
    return switch (control.bottleneck()) {
      case "bandwidth" ->
          "the link's bandwidth" + clause(" (%s Mbit/s used)", megabits(control)) + effect;
      case "cores" -> "busy cores delayed the exchange";
      case "peers" -> "a lost node delayed the exchange until its loss was detected";
      case "latency" -> "the link's latency" + effect;
      case "cpu" ->
          fixed(control.stepsPerUpdate(), 1) + " steps per gossip period saved CPU time on gossip";
      default ->
          control.madeLearnersWait() ? "waiting held the staleness target" : "the link kept up";
    };
  }

  /** Appends what the nodes' controllers chose for pushes, and why. */
  private static void pushes(ControlSummary control, FactList facts) {
    String reason =
        switch (control.bottleneck()) {
          case "bandwidth" ->
              control.linkBudget() == null
                  ? "adapted to limited bandwidth"
                  : clause("adapted to links of %s Mbit/s", megabits(control));
          case "cores" -> "adapted to delays on busy cores";
          case "peers" -> "adapted to a lost node until its loss was detected";
          case "latency" -> "adapted to the latency of pushes";
          case "cpu" -> "adapted to save CPU time on gossip";
          default -> "the network needed no adaptation";
        };
    String waiting = control.madeLearnersWait() ? "learners waited" : "no waiting";
    facts.topic("network");
    facts.add(
        "%.0f bits per parameter, %s steps per gossip period, %s; %s",
        control.bits(), fixed(control.stepsPerUpdate(), 1), waiting, reason);
  }

  private static void compression(GossipSummary gossip, FactList facts) {
    long meanBytes = gossip.bytes() / Math.max(1, gossip.sent());
    facts.topic("compression");
    facts.add(
        "%,d of %,d models were sent compressed; mean size %s",
        gossip.packing().pushes(), gossip.sent(), bytes(meanBytes));
    if (gossip.packing().updatesSlowed() > 0) {
      facts.add(
          "%,d updates were delayed: the links were too slow even at maximum compression",
          gossip.packing().updatesSlowed());
    }
  }
}
