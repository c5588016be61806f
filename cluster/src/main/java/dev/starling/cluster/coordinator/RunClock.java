package dev.starling.cluster.coordinator;

import dev.starling.cluster.membership.Membership;
import java.time.Duration;
import org.agrona.concurrent.NanoClock;

/** The coordinator's run time: seconds since the clocks of a run started. */
final class RunClock {
  private static final double NANOS = 1e9;

  private final NanoClock clock;
  private long startNs;

  /** Creates a clock that counts from now until {@link #start} is called. */
  RunClock(NanoClock clock) {
    this.clock = clock;
    startNs = clock.nanoTime();
  }

  /** Starts the clock at {@code atSeconds}, which is 0 unless the run is resumed. */
  void start(double atSeconds) {
    startNs = clock.nanoTime() - (long) (atSeconds * NANOS);
  }

  /** Adopts a node's run time if it is longer than this clock's. */
  void adopt(long elapsedNs) {
    startNs = Math.min(startNs, clock.nanoTime() - elapsedNs);
  }

  long elapsedNs() {
    return clock.nanoTime() - startNs;
  }

  double nowSeconds() {
    return elapsedNs() / NANOS;
  }

  /** Converts a reading of the node's clock to run time; NaN for {@link Membership#NEVER}. */
  double secondsAt(long atNs) {
    return atNs == Membership.NEVER ? Double.NaN : (atNs - startNs) / NANOS;
  }

  /** Returns the time until {@code dueSeconds}; zero if it has passed. */
  Duration until(double dueSeconds) {
    return Duration.ofNanos((long) Math.ceil(Math.max(0, dueSeconds - nowSeconds()) * NANOS));
  }
}
