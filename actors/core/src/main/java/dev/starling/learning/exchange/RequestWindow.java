package dev.starling.learning.exchange;

/**
 * Limits the share of the model that an initiator has sent to one peer without an answer. Slices
 * that queue before a slow link grow old, and overlap with other exchanges; under label skew, a
 * whole model in the queue costs about two points of accuracy. A link that is limited by its
 * latency, however, needs the whole model under way.
 *
 * <p>As in BBR (Cardwell et al. 2016), the window is twice the bandwidth-delay product. The
 * bandwidth is one model per duration of the last exchange. The delay is the shortest round trip,
 * plus one step at either end, because a busy thread reads only between steps. Used by one thread.
 */
final class RequestWindow {
  /** The initial and smallest window. An exchange thus never needs more than four round trips. */
  static final double MIN_SHARE = 0.25;

  private static double GAIN = 2;
  private static final double POLLING_STEPS = 2;

  private long minRoundTripNs = Long.MAX_VALUE;
  private double share = MIN_SHARE;

  /** Returns the share of the model from which on no further slice is sent; may exceed 1. */
  double share() {
    return share;
  }

  /** Adapts the window to a completed exchange, whose first slice had the given round trip. */
  void onExchange(long roundTripNs, long durationNs, long durationSteps) {
    minRoundTripNs = Math.min(minRoundTripNs, roundTripNs);
    double delayShare =
        (double) minRoundTripNs / Math.max(1, durationNs)
            + POLLING_STEPS / Math.max(1, durationSteps);
    share = Math.max(MIN_SHARE, GAIN * delayShare);
  }
}
