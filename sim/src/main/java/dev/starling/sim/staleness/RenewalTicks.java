package dev.starling.sim.staleness;

import dev.starling.random.RandomStream;
import dev.starling.run.DeadlineQueue;

/**
 * Clocks with shifted-exponential intervals, in a priority queue ordered by deadline. Each clock
 * starts in its stationary state: the time to the first tick has density P(interval > t)/mean,
 * which is uniform within the shift and exponential beyond it. Deadlines are in billionths of a
 * time unit, like the learners' nanoseconds. Not thread-safe.
 */
final class RenewalTicks implements Ticks {
  private static final double NANOS = 1e9;

  /** Cap on an interval, in time units: at least as long as any run, and far from overflow. */
  private static final double LONGEST = 2 * MeasuringWindow.LONGEST;

  private final double[] rates;
  private final double shift;
  private final RandomStream random;
  private final DeadlineQueue queue;
  private long deadline;
  private int slot;

  RenewalTicks(double[] rates, double shift, RandomStream random) {
    this.rates = rates;
    this.shift = shift;
    this.random = random;
    queue = new DeadlineQueue(rates.length);
    for (int clock = 0; clock < rates.length; clock++) {
      queue.set(clock, nanos(firstInterval(rates[clock])));
    }
    take();
  }

  @Override
  public double time() {
    return deadline / NANOS;
  }

  @Override
  public int slot() {
    return slot;
  }

  @Override
  public void advance() {
    queue.set(slot, deadline + nanos(shift + ExponentialLaw.next(random) / rates[slot]));
    take();
  }

  private void take() {
    deadline = queue.nextDeadlineNs();
    slot = queue.poll();
  }

  private double firstInterval(double rate) {
    double shareOfShift = shift / (shift + 1 / rate);
    return random.nextDouble() < shareOfShift
        ? shift * random.nextDouble()
        : shift + ExponentialLaw.next(random) / rate;
  }

  private static long nanos(double timeUnits) {
    return Math.round(Math.min(timeUnits, LONGEST) * NANOS);
  }
}
