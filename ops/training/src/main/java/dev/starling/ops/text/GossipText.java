package dev.starling.ops.text;

import static dev.starling.ops.text.SummaryLines.figure;
import static dev.starling.ops.text.SummaryLines.late;

import dev.starling.summary.ControlSummary;
import dev.starling.summary.GossipSummary;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.UpdateSummary;

/** Formats the gossip section of a run summary. Not thread-safe. */
final class GossipText {
  private static final double MBIT_PER_BYTE = 8e-6;

  private final SummaryLines lines;

  private GossipText(SummaryLines lines) {
    this.lines = lines;
  }

  /**
   * Appends the available gossip metrics to {@code lines}.
   *
   * @param updates null if unknown
   */
  static void add(GossipSummary gossip, UpdateSummary updates, SummaryLines lines) {
    new GossipText(lines).gossip(gossip, updates);
  }

  private void gossip(GossipSummary gossip, UpdateSummary updates) {
    lines.detail("gossip", "λ %s pushes/s per learner%s", figure(gossip.rate()), asked(gossip));
    if (gossip.required() != null && updates != null) {
      lines.detail(
          "",
          "λ/r %s, required for the target %s",
          NumberFormats.fixed(gossip.rate() / updates.rate(), 2),
          NumberFormats.fixed(gossip.required() / updates.rate(), 2));
    }
    lines.detail(
        "",
        "%s pushes mixed, %s partial, %s lost, %s busy; %s transferred",
        NumberFormats.count(gossip.mixed()),
        NumberFormats.count(gossip.partial()),
        NumberFormats.count(gossip.lost()),
        NumberFormats.count(gossip.busy()),
        NumberFormats.bytes(gossip.bytes()));
    if (gossip.control() != null && gossip.control().usedExchange()) {
      exchange(gossip.control());
    } else if (gossip.control() != null && gossip.control().linkBytes() > 0) {
      lines.add("network", "%s", control(gossip.control()));
    } else if (gossip.isHeldBack()) {
      lines.add(
          "",
          "back-pressure from the link or lane for %s %% of the time: λ %s%s",
          NumberFormats.percent(gossip.clamp().share()),
          figure(gossip.clamp().carriedRate()),
          gossip.clamp().predictedStaleness() == null
              ? ""
              : ", which predicts a staleness of "
                  + NumberFormats.fixed(gossip.clamp().predictedStaleness(), 2));
      if (gossip.required() != null && updates != null) {
        // The required gossip rate is linear in r, so the achieved rate supports this update rate.
        double keepable = updates.rate() * gossip.rate() / gossip.required();
        lines.add(
            "",
            "this gossip rate meets the staleness target at up to %s updates/s per learner",
            figure(keepable));
      }
    }
    if (gossip.control() != null && gossip.control().wasLimitedByLink()) {
      // A controller sees only that its answers are late.
      lines.add(
          "",
          "a machine that pauses looks like a slow link; starling doctor --join measures the link");
    }
    if (gossip.control() != null && gossip.control().lackedCores()) {
      cores(gossip.control());
    }
    if (!gossip.dropped().isEmpty()) {
      StringBuilder reasons = new StringBuilder();
      gossip
          .dropped()
          .forEach((reason, n) -> reasons.append("  ").append(reason).append(' ').append(n));
      lines.detail("", "frames dropped:%s", reasons);
      if (gossip.dropped().containsKey("unheld")) {
        lines.add("", "faults.delay filled a lane's 64 MiB delay buffer; the overflow was dropped");
      }
    }
    if (gossip.lateMs() != null) {
      lines.detail("", "ticks %s", late(gossip.lateMs()));
    }
    if (gossip.packing() != null) {
      packing(gossip);
    }
  }

  private void cores(ControlSummary control) {
    lines.add(
        "cores",
        "lanes waited for a core %s %% of the time: stop other processes, or lower --lanes",
        NumberFormats.percent(control.coreWaitShare()));
    if (control.linkBudget() != null) {
      lines.add(
          "",
          "this load hides whether the link is a limit too; gossip took about %s Mbit/s",
          figure(control.linkBudget() * MBIT_PER_BYTE));
    }
  }

  private void exchange(ControlSummary control) {
    lines.add(
        "network",
        "machines averaged in pairs, sending models at %.0f bits per parameter; %s",
        control.bits(),
        limitOfExchange(control));
    if (control.madeLearnersWait()) {
      lines.add(
          "",
          "learners waited%s in %s %% of their steps, for fresher models (--max-staleness %s)",
          control.wasLimitedByLink() ? " for the link" : "",
          NumberFormats.percent(control.slowedShare()),
          figure(control.maxStaleness()));
    } else if (control.leftStalenessToLink() && control.maxStaleness() == null) {
      lines.add("", "for fresher models, --max-staleness STEPS makes learners wait for the link");
    }
  }

  private static String limitOfExchange(ControlSummary control) {
    String effect = control.madeLearnersWait() ? " limited the exchange" : " set the staleness";
    return switch (control.bottleneck()) {
      case "bandwidth" ->
          "the link's bandwidth"
              + (control.linkBudget() == null
                  ? ""
                  : " (" + figure(control.linkBudget() * MBIT_PER_BYTE) + " Mbit/s used)")
              + effect;
      case "cores" -> "busy cores delayed the exchange";
      case "peers" -> "a lost node delayed the exchange until its loss was detected";
      case "latency" -> "the link's latency" + effect;
      case "cpu" ->
          NumberFormats.fixed(control.stepsPerUpdate(), 1)
              + " steps per gossip period saved CPU time on gossip";
      default ->
          control.madeLearnersWait() ? "waiting held the staleness target" : "the link kept up";
    };
  }

  /** Returns what the nodes' controllers chose for pushes, and why. */
  private static String control(ControlSummary control) {
    String choices =
        "%.0f bits per parameter, %s steps per gossip period, %s"
            .formatted(
                control.bits(),
                NumberFormats.fixed(control.stepsPerUpdate(), 1),
                control.madeLearnersWait() ? "learners waited" : "no waiting");
    return choices
        + switch (control.bottleneck()) {
          case "bandwidth" ->
              control.linkBudget() == null
                  ? "; adapted to limited bandwidth"
                  : "; adapted to links of "
                      + figure(control.linkBudget() * MBIT_PER_BYTE)
                      + " Mbit/s";
          case "cores" -> "; adapted to delays on busy cores";
          case "peers" -> "; adapted to a lost node until its loss was detected";
          case "latency" -> "; adapted to the latency of pushes";
          case "cpu" -> "; adapted to save CPU time on gossip";
          default -> "; the network needed no adaptation";
        };
  }

  private void packing(GossipSummary gossip) {
    lines.add(
        "compression",
        "%s of %s models were sent compressed; mean size %s",
        NumberFormats.count(gossip.packing().pushes()),
        NumberFormats.count(gossip.sent()),
        NumberFormats.bytes(gossip.bytes() / Math.max(1, gossip.sent())));
    if (gossip.packing().updatesSlowed() > 0) {
      lines.add(
          "",
          "%s updates were delayed: the links were too slow even at maximum compression",
          NumberFormats.count(gossip.packing().updatesSlowed()));
    }
  }

  private static String asked(GossipSummary gossip) {
    if (gossip.configuredRate() != null) {
      return " (configured " + figure(gossip.configuredRate()) + ")";
    }
    return gossip.required() == null ? "" : " (required " + figure(gossip.required()) + ")";
  }
}
