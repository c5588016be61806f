package dev.starling.learning.exchange;

/**
 * Limits the share of the model that an initiator has sent to one peer without an answer. Slices
 * that queue before a slow link grow old, and overlap with other exchanges, which costs accuracy
 * under label skew. A link that is limited by its latency, however, needs the whole model under
 * way.
 *
 * <p>The window is the bandwidth-delay product. The bandwidth comes from the dispersion of the
 * replies to the slices that were sent back to back, as with packet trains (Keshav 1991). The delay
 * is the shortest round trip, plus one step at either end, because a busy thread reads only between
 * steps. Used by one thread.
 */
final class RequestWindow {
  /** The initial and smallest window. An exchange thus never needs more than four round trips. */
  static final double MIN_SHARE = 0.25;

  private static final double POLLING_STEPS = 2;

  /** Weight of the latest train in the moving average. */
  private static final double SMOOTHING = 0.2;

  private long minRoundTripNs = Long.MAX_VALUE;
  private double stepNs;
  private double modelNs = Double.NaN;
  private double share = MIN_SHARE;

  /** Returns the share of the model from which on no further slice is sent; may exceed 1. */
  double share() {
    return share;
  }

  /**
   * Estimates the time in which the link carries one model, from an exchange that took {@code
   * durationNs}. A link that sends in bursts shows no dispersion, so the time that the delay does
   * not explain counts too. A link carries two messages per exchange, a request and a reply; if
   * their sizes differ, that estimate is their mean.
   */
  long transferNs(long durationNs) {
    return (long) Math.max(Double.isNaN(modelNs) ? 0 : modelNs, (durationNs - delayNs()) / 2);
  }

  /** Records the round trip of an exchange's first slice, in time and in the learner's steps. */
  void onFirstReply(long roundTripNs, long roundTripSteps) {
    minRoundTripNs = Math.min(minRoundTripNs, roundTripNs);
    stepNs = (double) roundTripNs / Math.max(1, roundTripSteps);
  }

  /**
   * Adapts the window to the train of replies that followed the first one.
   *
   * @param dispersionNs the time from the first reply to the last
   * @param modelShare the share of the model in the replies after the first, above 0
   * @param requestPerReplyBits the ratio of the two messages' precisions. Small replies that have
   *     queued arrive closer together than the link can carry requests (ACK compression), which
   *     would widen the window. If the replies have not queued, the window is too small by this
   *     ratio, which costs round trips but builds no queue.
   */
  void onTrain(long dispersionNs, double modelShare, double requestPerReplyBits) {
    double latest = dispersionNs / modelShare;
    modelNs = Double.isNaN(modelNs) ? latest : modelNs + SMOOTHING * (latest - modelNs);
    share = Math.max(MIN_SHARE, delayNs() / Math.max(1, requestPerReplyBits * modelNs));
  }

  private double delayNs() {
    return minRoundTripNs + POLLING_STEPS * stepNs;
  }
}
