package dev.starling.gossiprate;

/**
 * Detects back-pressure on a learner's pushes and limits its gossip rate to the achieved rate. It
 * uses only local observations, over windows of at least {@value #WINDOW_TICKS} ticks of the gossip
 * clock: how many ticks found a push still being sent (the link is full), whether all ticks ran
 * late (the lane is saturated), and how many pushes were sent.
 *
 * <p>The limit engages when the achieved rate is below the requested rate and either more than a
 * quarter of a window's ticks were busy, or all of them were late by more than the clock's mean
 * interval. It is lifted once fewer than a tenth are busy and neither condition holds. Below a
 * quarter no limit is needed: if a push takes D, a rate of λ achieves λ/(1 + λ·D), and a higher λ
 * can still compensate.
 *
 * <p>On a full link the clock ticks at no more than {@value #PROBE} times the achieved rate C.
 * Skipped ticks cost nothing and probe for new bandwidth, whereas ticking at C itself would lower
 * the throughput of a dedicated link with every window. (With D fixed, C settles at 0.94/D.) A
 * saturated lane gets {@value #RELIEF}·C, so that its backlog drains, and recovers by factors of
 * {@value #GROWTH}. At λ = 4, D = 0.5 s: 67 % of the ticks are busy, C = 1.33 per second. A
 * proposal of this project. Used by one thread.
 */
public final class BackPressureLimiter {
  static final int WINDOW_TICKS = 16;

  /** Windows may be shorter while the limit is engaged, because ticks are rarer. */
  private static final int HELD_WINDOW_TICKS = 8;

  /** Minimum expected pushes per window; as few as one tick in 16 may send one. */
  private static final double PUSHES_PER_WINDOW = 2;

  static final double BUSY_TO_HOLD = 0.25;
  private static final double BUSY_TO_KEEP = 0.1;
  private static final double PROBE = 16;
  private static final double RELIEF = 0.9;
  private static final double GROWTH = 1.25;

  /** Floor on the rate, as a fraction of λ, so that the clock notices when a dead link recovers. */
  private static final double LEAST_SHARE = 1.0 / 8;

  /** Weight of the newest window in the moving average of the rate. */
  private static final double SMOOTHING = 0.25;

  private static final double NS_PER_SECOND = 1e9;

  private boolean begun;
  private long windowStartNs;
  private int ticks;
  private int busy;
  private long leastLateNs;
  private int sent;

  private boolean holding;
  private boolean byLane;
  private double ceiling;
  private double sentInWindow;
  private double secondsOfWindow;

  /** Returns the clock rate for a requested λ; 0 only if {@code asked} is 0. */
  public double limit(double asked) {
    return holding ? Math.min(asked, Math.max(ceiling, asked * LEAST_SHARE)) : asked;
  }

  /** Whether the limit is engaged. */
  public boolean isHolding() {
    return holding;
  }

  /** Returns the achieved rate C, in pushes per second; valid only while the limit is engaged. */
  public double carriedRate() {
    return sentInWindow / secondsOfWindow;
  }

  /**
   * Records a tick of the gossip clock.
   *
   * @param wasBusy whether the push was skipped because the previous one is still being sent
   * @param lateNs how late the tick ran
   * @param asked the requested λ before limiting, above 0
   */
  public void onTick(boolean wasBusy, long lateNs, double asked, long nowNs) {
    if (!begun) {
      begin(nowNs);
    }
    ticks++;
    busy += wasBusy ? 1 : 0;
    leastLateNs = Math.min(leastLateNs, lateNs);
    int enough = holding ? heldWindowTicks(asked) : WINDOW_TICKS;
    if (ticks < enough) {
      return;
    }
    // Backlogged ticks arrive in a burst, so the window must also span enough time.
    double windowSeconds = (nowNs - windowStartNs) / NS_PER_SECOND;
    if (windowSeconds * limit(asked) >= enough / 2.0) {
      adjustLimit(asked, windowSeconds);
      begin(nowNs);
    }
  }

  private int heldWindowTicks(double asked) {
    double ticksPerPush = Math.min(PROBE, limit(asked) / carriedRate());
    return (int) Math.max(HELD_WINDOW_TICKS, PUSHES_PER_WINDOW * ticksPerPush);
  }

  /** Records that a push was handed to the transport completely. */
  public void onSent() {
    sent++;
  }

  /** Prefetches the fields that a tick reads; the result is meaningless. */
  public long prefetch() {
    return ticks;
  }

  private void begin(long nowNs) {
    begun = true;
    windowStartNs = nowNs;
    ticks = 0;
    busy = 0;
    leastLateNs = Long.MAX_VALUE;
    sent = 0;
  }

  private void adjustLimit(double asked, double windowSeconds) {
    double achieved = sent / windowSeconds;
    boolean linkFull = busy > ticks * (holding ? BUSY_TO_KEEP : BUSY_TO_HOLD);
    boolean laneFull = leastLateNs / NS_PER_SECOND * limit(asked) > 1;
    if ((linkFull || laneFull) && achieved < asked) {
      hold(windowSeconds, laneFull);
    } else if (holding) {
      smoothWindow(windowSeconds);
      ceiling = Math.max(ceiling, achieved) * (byLane ? GROWTH : PROBE);
      holding = ceiling < asked;
    }
  }

  private void hold(double windowSeconds, boolean laneFull) {
    if (holding) {
      smoothWindow(windowSeconds);
    } else {
      sentInWindow = sent;
      secondsOfWindow = windowSeconds;
    }
    byLane = laneFull;
    ceiling = laneFull ? sent / windowSeconds * RELIEF : carriedRate() * PROBE;
    holding = true;
  }

  /**
   * Smooths counts and durations separately: averaging per-window rates would overestimate, because
   * windows end at a tick.
   */
  private void smoothWindow(double windowSeconds) {
    sentInWindow = smoothed(sentInWindow, sent);
    secondsOfWindow = smoothed(secondsOfWindow, windowSeconds);
  }

  private static double smoothed(double before, double newest) {
    return before + SMOOTHING * (newest - before);
  }
}
