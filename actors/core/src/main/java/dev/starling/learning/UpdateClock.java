package dev.starling.learning;

import dev.starling.learning.settings.UpdatePace;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.random.ExponentialDraws;
import dev.starling.random.RandomStream;

/**
 * Schedules a learner's updates. In natural (free-running) mode the next update is due at once. In
 * paced (rate-limited) mode updates form a renewal process with shifted exponential intervals c +
 * Exp(μ) of mean 1/r. Each interval counts from the <em>scheduled</em> end of the previous update,
 * so compute time and a busy host do not lower the rate; they show up as lateness. At r = 2 per
 * second and c = 0.1 s the exponential part has a mean of 0.4 s. Used by one thread.
 */
final class UpdateClock {
  private static final double NS_PER_SECOND = 1e9;

  private final boolean paced;
  private final long computeDelayNs;
  private final double exponentialMeanNs;
  private ExponentialDraws random;

  private long scheduledEndNs;

  /** Starts from the current state of {@code random}, without advancing that stream. */
  UpdateClock(UpdatePace pace, RandomStream random) {
    this.paced = pace.isPaced();
    this.computeDelayNs = pace.computeDelayNs();
    this.exponentialMeanNs = paced ? NS_PER_SECOND / pace.updateRate() - computeDelayNs : 0;
    this.random = new ExponentialDraws(random.state());
  }

  boolean isPaced() {
    return paced;
  }

  /** Restarts the schedule at {@code nowNs}. */
  void start(long nowNs) {
    scheduledEndNs = nowNs;
  }

  /** Moves the schedule so that it trails {@code nowNs} by one mean interval at most. */
  void skipBacklog(long nowNs) {
    scheduledEndNs = Math.max(scheduledEndNs, nowNs - (long) exponentialMeanNs);
  }

  /** Returns the time of the next update, given that the previous one ended at {@code nowNs}. */
  long next(long nowNs) {
    if (!paced) {
      return nowNs;
    }
    scheduledEndNs += computeDelayNs + (long) (exponentialMeanNs * random.next());
    return scheduledEndNs;
  }

  /** Returns how far an update that ends now is behind its schedule. */
  long latenessNs(long nowNs) {
    return nowNs - scheduledEndNs;
  }

  /** Prefetch hook for {@link LearnerPrefetcher}. */
  long prefetch() {
    return computeDelayNs + random.state();
  }

  void save(StateWriter out, long nowNs) {
    out.putLong(random.state());
    out.putLong(scheduledEndNs - nowNs);
  }

  void restore(StateReader in, long nowNs) {
    random = new ExponentialDraws(in.getLong());
    scheduledEndNs = nowNs + in.getLong();
  }
}
