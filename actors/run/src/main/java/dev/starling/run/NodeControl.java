package dev.starling.run;

import dev.starling.gossiprate.ControlSettings;
import dev.starling.gossiprate.ExchangeController;
import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeController;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.Placement;
import dev.starling.gossiprate.pacing.PacingController;
import dev.starling.measure.LaneCounter;
import dev.starling.params.SliceQuantizer;
import java.util.function.IntToDoubleFunction;
import java.util.function.ObjLongConsumer;

/**
 * Runs a node's {@link NodeController} for both hosts: adds up the measurements of the node's
 * threads, and holds the choice that they all follow. Thread-safe.
 */
public final class NodeControl {
  /** How often each thread should {@link #report}; well below the controller's period. */
  public static final long REPORT_NS = 25_000_000;

  /** The headers of a frame and of Aeron add this share to a packet of 1,408 bytes. */
  public static final double HEADER_SHARE = 0.08;

  /** The headers of the frames with the demand and the versions. */
  private static final int FIXED_BYTES = 192;

  private static final double MILLIS = 1e3;

  private final NodeController controller;
  private final NodeMeasurements period = new NodeMeasurements();
  private volatile NodeChoice choice = NodeChoice.NONE;
  private boolean hasBegun;
  private long periodStartNs;

  /**
   * @param target the staleness target, in updates
   * @param pushBytes bytes of one push on the link, by bits per parameter
   */
  public NodeControl(ControlSettings settings, double target, IntToDoubleFunction pushBytes) {
    controller =
        settings.exchanges()
            ? new ExchangeController(settings, target, pushBytes)
            : new PacingController(settings, target, pushBytes);
  }

  /** Estimates the bytes of one push to another machine, with the headers of small frames. */
  public static double pushBytes(int versions, int parameters, int bits) {
    return pushBytes(versions, parameters, bits, HEADER_SHARE);
  }

  /** Returns the bytes of one push whose frames' headers add {@code headerShare} to the payload. */
  public static double pushBytes(int versions, int parameters, int bits, double headerShare) {
    double payload =
        (double) Long.BYTES * versions
            + (double) Float.BYTES * SliceQuantizer.words(parameters, bits);
    return FIXED_BYTES + payload * (1 + headerShare);
  }

  /** Returns the current choice; a new object after every decision. */
  public NodeChoice choice() {
    return choice;
  }

  /** Reports a new placement; see {@link NodeController#place}. */
  public synchronized void place(Placement placement, int machine, int hosted, int threads) {
    choice = controller.place(placement, machine, hosted, threads);
  }

  /** Takes over and clears one thread's measurements, and decides anew if a period has ended. */
  public synchronized void report(NodeMeasurements measured, long nowNs) {
    if (!hasBegun) {
      hasBegun = true;
      periodStartNs = nowNs - REPORT_NS;
    }
    measured.drainTo(period);
    if (controller.isDue(period, nowNs - periodStartNs)) {
      choice = controller.decide(period, nowNs - periodStartNs);
      periodStartNs = nowNs;
    }
  }

  /** Counts {@code updates} as made under {@code choice}, for the run's summary. */
  public static void count(NodeChoice choice, long updates, ObjLongConsumer<LaneCounter> counters) {
    if (!choice.plan().hasEffect()) {
      return;
    }
    counters.accept(LaneCounter.CONTROLLED_UPDATES, updates);
    counters.accept(LaneCounter.CONTROLLED_BITS, updates * choice.bits());
    counters.accept(LaneCounter.CONTROLLED_LENGTHS, updates * choice.plan().updateLength());
    counters.accept(
        LaneCounter.CONTROLLED_PREDICTION_MILLIS,
        Math.round(updates * choice.predicted() * MILLIS));
    counters.accept(LaneCounter.CONTROLLED_SLOWED, choice.isSlowed() ? updates : 0);
    if (Double.isFinite(choice.linkBudget())) {
      counters.accept(LaneCounter.BUDGETED_UPDATES, updates);
      counters.accept(LaneCounter.BUDGETED_BYTES, Math.round(updates * choice.linkBudget()));
    }
    switch (choice.bottleneck()) {
      case BANDWIDTH -> counters.accept(LaneCounter.UPDATES_BANDWIDTH_BOUND, updates);
      case LATENCY -> counters.accept(LaneCounter.UPDATES_LATENCY_BOUND, updates);
      case CPU -> counters.accept(LaneCounter.UPDATES_CPU_BOUND, updates);
      case NONE -> {}
    }
  }
}
