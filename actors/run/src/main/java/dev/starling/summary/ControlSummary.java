package dev.starling.summary;

import dev.starling.gossiprate.ControlSettings;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.run.RunDescription;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The settings that the nodes' controllers chose for the gossip between machines, or under primal
 * gossip also within one. Means are weighted by SGD steps, and a quantized reply counts with 4
 * bits.
 *
 * <p>The bottleneck is {@code cores} if the lanes have waited for a core for a third of their time,
 * which is known only in real time on Linux. The summary cannot tell then whether the link was full
 * as well. The bottleneck is {@code peers} if a node was lost, but not yet known to be.
 *
 * @param bits mean bits per parameter of a push to another machine
 * @param stepsPerUpdate mean SGD steps per update
 * @param slowedShare share of the steps made while the learners were slowed down, 0 to 1
 * @param remoteShare share of the pushes that went to another machine, 0 to 1
 * @param fanOut mean number of learners that mixed such a push
 * @param linkBytes bytes sent between machines
 * @param linkBudget mean bytes per second that a node allowed itself, or under an exchange sent;
 *     null if no link was full
 * @param bottleneck what was scarcest for most steps: {@code bandwidth}, {@code latency}, {@code
 *     cpu} (the cost of gossip), {@code cores} (see {@link #lackedCores}), {@code peers} (see
 *     {@link #lackedPeers}) or {@code none}
 * @param exchanged true if machines exchanged in pairs; null if learners pushed between them, and
 *     on a single machine
 * @param maxStaleness the bound of {@code gossip.max-staleness}, in SGD steps; null without one
 * @param coreWaitShare share of their time in which the lanes waited for a core; null if unknown
 */
@RecordBuilder
public record ControlSummary(
    double bits,
    double stepsPerUpdate,
    double slowedShare,
    double remoteShare,
    double fanOut,
    long linkBytes,
    Double linkBudget,
    String bottleneck,
    Boolean exchanged,
    Double maxStaleness,
    Double coreWaitShare) {
  /** Three busy threads on two cores wait for this share of their time. */
  private static final double OVERLOADED_SHARE = 1.0 / 3;

  /** A smaller share of slowed steps comes from the start of a run, before any measurement. */
  private static final double NOTICEABLE_SHARE = 0.1;

  /**
   * Returns null if no controller was active.
   *
   * @param undetectedShare share of the run in which a node was lost but not yet known to be
   */
  public static ControlSummary of(
      CounterTotals totals, int configuredSteps, double undetectedShare) {
    double updates = (double) totals.get(LaneCounter.CONTROLLED_UPDATES);
    if (updates == 0) {
      return null;
    }
    long remote = totals.get(LaneCounter.PUSHES_REMOTE);
    long budgeted = totals.get(LaneCounter.BUDGETED_UPDATES);
    return new ControlSummary(
        totals.get(LaneCounter.CONTROLLED_BITS) / updates,
        configuredSteps * totals.updateLength(),
        totals.get(LaneCounter.CONTROLLED_SLOWED) / updates,
        (double) remote / Math.max(1, totals.get(LearnerCounter.PUSHES_SENT)),
        1 + (double) totals.get(LaneCounter.PUSHES_FANNED_OUT) / Math.max(1, remote),
        totals.get(LaneCounter.LINK_BYTES),
        budgeted == 0 ? null : (double) totals.get(LaneCounter.BUDGETED_BYTES) / budgeted,
        bottleneck(totals, undetectedShare),
        null,
        null,
        coreWaitShare(totals) > 0 ? coreWaitShare(totals) : null);
  }

  /** Returns the summary with the run's own settings; null if no controller was active. */
  static ControlSummary of(RunMeasurements measured) {
    CounterTotals totals = measured.totals();
    RunDescription run = measured.run();
    ControlSummary counted = of(totals, run.steps().perUpdate(), UndetectedLoss.shareOf(measured));
    ControlSettings settings = run.gossip().control();
    if (counted == null || !settings.exchanges()) {
      return counted;
    }
    return ControlSummaryBuilder.builder(counted)
        .exchanged(totals.isControlledBetweenMachines() ? Boolean.TRUE : null)
        .maxStaleness(Finite.orNull(settings.maxStaleness() * run.steps().perUpdate()))
        .build();
  }

  /** Returns whether the learners were slowed down for a noticeable share of their steps. */
  public boolean madeLearnersWait() {
    return slowedShare >= NOTICEABLE_SHARE;
  }

  /**
   * Returns whether models were late while the cores were overloaded. A controller sees only the
   * delay, which is then no evidence of a slow link.
   */
  public boolean lackedCores() {
    return bottleneck.equals("cores");
  }

  /**
   * Returns whether models were late mainly because a node had been lost. Until the loss is
   * detected, a controller sees only that its requests go unanswered.
   */
  public boolean lackedPeers() {
    return bottleneck.equals("peers");
  }

  /** Returns whether the link's bandwidth or latency made the models late. */
  public boolean wasLimitedByLink() {
    return bottleneck.equals("bandwidth") || bottleneck.equals("latency");
  }

  /** Returns whether machines exchanged in pairs. */
  public boolean usedExchange() {
    return Boolean.TRUE.equals(exchanged);
  }

  /** Returns whether the link, and neither the target nor a bound, set the staleness. */
  public boolean leftStalenessToLink() {
    return usedExchange() && wasLimitedByLink() && !madeLearnersWait();
  }

  private static String bottleneck(CounterTotals totals, double undetectedShare) {
    long bandwidth = totals.get(LaneCounter.UPDATES_BANDWIDTH_BOUND);
    long latency = totals.get(LaneCounter.UPDATES_LATENCY_BOUND);
    long cpu = totals.get(LaneCounter.UPDATES_CPU_BOUND);
    long updates = totals.get(LaneCounter.CONTROLLED_UPDATES);
    boolean isOverloaded = coreWaitShare(totals) >= OVERLOADED_SHARE;
    if (2 * (bandwidth + latency + cpu) < updates) {
      // Waiting keeps the staleness at its target, so that a controller names no bottleneck.
      boolean haveWaited = totals.get(LaneCounter.CONTROLLED_SLOWED) >= NOTICEABLE_SHARE * updates;
      return haveWaited && isOverloaded ? "cores" : "none";
    }
    if (cpu > Math.max(bandwidth, latency)) {
      return "cpu";
    }
    if (isOverloaded) {
      return "cores";
    }
    if (2 * undetectedShare * updates > bandwidth + latency) {
      return "peers";
    }
    return bandwidth >= latency ? "bandwidth" : "latency";
  }

  private static double coreWaitShare(CounterTotals totals) {
    return Math.min(
        1,
        (double) totals.get(LaneCounter.CORE_WAIT_NS)
            / Math.max(1, totals.get(LaneCounter.LANE_NS)));
  }
}
