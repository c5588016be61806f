package dev.starling.learning.mixing;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.VersionVector;

/**
 * Estimates the network's progress and update rate from one learner's version vector alone.
 *
 * <p>The learner tracks a progress P, the mean number of updates made by the origins it has heard
 * from, including itself. P grows by Δ/heard, where Δ is the total advance in the counts of already
 * known origins; an origin's first count only sets its baseline. Versions arrive with a delay, but
 * in the steady state the delay is equal at both ends of a window, so the slope of P is the
 * network's mean update rate r̂. For a learner that hears from no peer, P equals its own count N
 * exactly.
 *
 * <p>Slopes are taken over a sliding window that spans the last {@value #WINDOW_UPDATES} to {@code
 * 2·}{@value #WINDOW_UPDATES} local updates, stored as two anchor points. Over the same window,
 * ΔP/ΔN is the ratio r̄/r of the network's rate to the learner's own; it is unbiased when sampled
 * at local updates. Used by one thread.
 */
public final class UpdateRateEstimator {
  public static final int WINDOW_UPDATES = 16;

  private static final double EVEN_UPDATES = 64;
  private static final double NS_PER_SECOND = 1e9;

  private double progress;
  private long own;
  private int heard = 1;
  private double windowUpdates = WINDOW_UPDATES;
  private long advances;

  private long olderNs;
  private double olderProgress;
  private long olderOwn;
  private long newerNs;
  private double newerProgress;
  private long newerOwn;

  /**
   * Starts the window.
   *
   * @param nominalRate expected updates per second, used as a prior as if one window had already
   *     passed at that rate; 0 for no prior
   */
  public void start(long nowNs, double nominalRate) {
    newerNs = nowNs;
    newerProgress = progress;
    newerOwn = own;
    shift(nowNs);
    if (nominalRate > 0) {
      olderNs = nowNs - (long) (WINDOW_UPDATES * NS_PER_SECOND / nominalRate);
      olderProgress = progress - WINDOW_UPDATES;
      olderOwn = own - WINDOW_UPDATES;
    }
  }

  /**
   * Lengthens the window by a factor, which should be the staleness in updates. P advances in jumps
   * of about that size, so a shorter window measures mostly noise.
   */
  public void scaleWindow(double factor) {
    windowUpdates = WINDOW_UPDATES * factor;
  }

  public void onOwnUpdate(long nowNs) {
    own++;
    progress += 1.0 / heard;
    if (own - newerOwn >= windowUpdates) {
      shift(nowNs);
    }
  }

  /** Records the version advances that a push has just merged into {@code known}. */
  public void onMixed(VersionVector known) {
    progress += (double) known.advances() / heard;
    advances += known.advances();
    heard += known.newlyHeard();
  }

  /**
   * Records the first push after a restart. P grows by the missed updates, but they do not count
   * toward the window's slope.
   */
  public void onCaughtUp(VersionVector known) {
    double missed = (double) known.advances() / heard;
    progress += missed;
    olderProgress += missed;
    newerProgress += missed;
    advances += known.advances();
    heard += known.newlyHeard();
  }

  /** Sets the number of origins that the mean is taken over, including this learner. */
  public void heard(int origins) {
    heard = origins;
  }

  /** Returns the sum of Δ since this object was created; the sum is not part of the saved state. */
  public long advances() {
    return advances;
  }

  /** Returns P minus the learner's own count, in updates; negative if the learner is ahead. */
  public double ahead() {
    return progress - own;
  }

  /** Returns r̂, in updates per second per learner; 0 while nothing is known. */
  public double perSecond(long nowNs) {
    long elapsedNs = nowNs - olderNs;
    return elapsedNs <= 0 ? 0 : (progress - olderProgress) * NS_PER_SECOND / elapsedNs;
  }

  /** Returns r̄/r, the network's rate over the learner's own; 1 until a window is full. */
  public double ratio() {
    long made = own - olderOwn;
    return made < WINDOW_UPDATES ? 1 : (progress - olderProgress) / made;
  }

  /**
   * Returns r̄/r over the whole run, with a prior of {@value #EVEN_UPDATES} updates at equal rates.
   * For learners that run in bursts, the windowed ratio would fluctuate, and the learning rate with
   * it.
   */
  public double ratioOfAll() {
    return (EVEN_UPDATES + Math.max(0, progress)) / (EVEN_UPDATES + own);
  }

  /** Prefetch hook for {@code LearnerPrefetcher}. */
  public long prefetch() {
    return heard + newerOwn;
  }

  public void save(StateWriter out, long nowNs) {
    out.putDouble(progress);
    out.putLong(own);
    out.putInt(heard);
    out.putLong(olderNs - nowNs);
    out.putDouble(olderProgress);
    out.putLong(olderOwn);
    out.putLong(newerNs - nowNs);
    out.putDouble(newerProgress);
    out.putLong(newerOwn);
  }

  public void restore(StateReader in, long nowNs) {
    progress = in.getDouble();
    own = in.getLong();
    heard = in.getInt();
    olderNs = nowNs + in.getLong();
    olderProgress = in.getDouble();
    olderOwn = in.getLong();
    newerNs = nowNs + in.getLong();
    newerProgress = in.getDouble();
    newerOwn = in.getLong();
  }

  private void shift(long nowNs) {
    olderNs = newerNs;
    olderProgress = newerProgress;
    olderOwn = newerOwn;
    newerNs = nowNs;
    newerProgress = progress;
    newerOwn = own;
  }
}
