package dev.starling.gossiprate;

/**
 * Exponential moving averages of the delay of a learner's pushes, and of the share that is skipped.
 * They are the inputs of the staleness prediction, and do not affect training. They do not depend
 * on {@link BackPressureLimiter}, which lifts its limit now and then although the link is still
 * full.
 *
 * <p>The delay is an arithmetic mean. Giving fast pushes more weight would be right if a push's
 * delay were independent of its target. But fast pushes stay on their machine, so they cannot
 * replace the slow ones. Used by one thread.
 */
public final class PushStatistics {
  /** Weight of the newest tick or push. The first pushes count equally. */
  private static final double SMOOTHING = 1.0 / 16;

  private static final double NS_PER_SECOND = 1e9;

  private double skippedShare;
  private double delaySeconds;
  private long transitNs;
  private long sent;
  private boolean isBackPressured;

  /**
   * Records a tick of the gossip clock.
   *
   * @param wasBusy whether the previous push is still being sent
   * @param isLimited whether the limiter is engaged after this tick
   */
  public void onTick(boolean wasBusy, boolean isLimited) {
    isBackPressured =
        isLimited || (isBackPressured && skippedShare > BackPressureLimiter.BUSY_TO_HOLD);
    skippedShare += SMOOTHING * ((wasBusy ? 1 : 0) - skippedShare);
  }

  /** Records that the push of an earlier tick was skipped after all, because of back-pressure. */
  public void onRefused() {
    skippedShare = Math.min(1, skippedShare + SMOOTHING);
  }

  /** Records the remaining network delay of the push about to be reported as sent. */
  public void onTransit(long laterNs) {
    transitNs = laterNs;
  }

  /** Records that a push was handed to the transport completely, after {@code tookNs}. */
  public void onSent(long tookNs) {
    sent++;
    delaySeconds +=
        Math.max(SMOOTHING, 1.0 / sent) * ((tookNs + transitNs) / NS_PER_SECOND - delaySeconds);
    transitNs = 0;
  }

  /**
   * Returns whether the limiter is engaged, or more than a quarter of the ticks are skipped since
   * it was.
   */
  public boolean isBackPressured() {
    return isBackPressured;
  }

  /** Returns the share of ticks that sent nothing because of back-pressure, 0 to 1. */
  public double skippedShare() {
    return skippedShare;
  }

  /** Returns the mean of the send time plus, if the transport reports it, the transit time. */
  public double delaySeconds() {
    return delaySeconds;
  }

  /** Prefetches the fields that a tick reads; the result is meaningless. */
  public long prefetch() {
    return transitNs;
  }
}
