package dev.starling.learning.mixing;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.random.ExponentialDraws;
import dev.starling.random.RandomStream;

/**
 * A Poisson clock of rate λ, in pushes per second. Each deadline is computed from the previous
 * deadline, never from the time at which that one was served, so the rate holds however late the
 * host runs. When λ changes within an interval, the remaining time is scaled by the ratio of the
 * rates, which is exact for a Poisson process. Otherwise an interval drawn while λ was still low,
 * as at the start, would keep a learner silent long afterwards. At λ = 0 the clock disarms. Used by
 * one thread.
 */
public final class GossipClock {
  private static final double NS_PER_SECOND = 1e9;

  /** About thirty years: effectively never, and far from overflow. */
  private static final double LONGEST_NS = 1e18;

  private static final double WORTH_RETIMING = 0.1;

  private ExponentialDraws random;
  private boolean armed;
  private long deadlineNs;
  private double rate;

  /** Starts from the current state of {@code random}, without advancing that stream. */
  public GossipClock(RandomStream random) {
    this.random = new ExponentialDraws(random.state());
  }

  boolean isArmed() {
    return armed;
  }

  /** Returns the time of the next push; valid only if {@link #isArmed()}. */
  long deadlineNs() {
    return deadlineNs;
  }

  /** Starts the clock at {@code nowNs}, if {@code rate} is above 0. */
  void arm(long nowNs, double rate) {
    deadlineNs = nowNs;
    advance(rate);
  }

  /** Moves the last deadline so that it trails {@code nowNs} by one mean interval at most. */
  void skipBacklog(long nowNs) {
    deadlineNs = Math.max(deadlineNs, nowNs - (long) Math.min(NS_PER_SECOND / rate, LONGEST_NS));
  }

  /** Draws the next deadline. */
  void advance(double newRate) {
    rate = newRate;
    armed = rate > 0;
    if (armed) {
      double intervalNs = random.next() * NS_PER_SECOND / rate;
      deadlineNs += (long) Math.min(intervalNs, LONGEST_NS);
    }
  }

  /**
   * Changes λ to {@code newRate} as of {@code nowNs}. Small changes wait for the next interval.
   *
   * @return whether the deadline has moved
   */
  boolean retime(long nowNs, double newRate) {
    boolean matters = Math.abs(newRate - rate) > WORTH_RETIMING * rate;
    if (!matters || newRate <= 0 || deadlineNs <= nowNs) {
      return false;
    }
    deadlineNs = nowNs + (long) Math.min((deadlineNs - nowNs) * (rate / newRate), LONGEST_NS);
    rate = newRate;
    return true;
  }

  void disarm() {
    armed = false;
  }

  /** Prefetch hook for {@code LearnerPrefetcher}. */
  long prefetch() {
    return random.state();
  }

  void save(StateWriter out, long nowNs) {
    out.putLong(random.state());
    out.putInt(armed ? 1 : 0);
    out.putLong(armed ? deadlineNs - nowNs : 0);
    out.putDouble(rate);
  }

  void restore(StateReader in, long nowNs) {
    random = new ExponentialDraws(in.getLong());
    armed = in.getInt() != 0;
    deadlineNs = nowNs + in.getLong();
    rate = in.getDouble();
  }
}
