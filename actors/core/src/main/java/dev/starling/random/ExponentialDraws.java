package dev.starling.random;

/**
 * Exponential variates of a random stream, each computed one draw ahead. The CPU overlaps the
 * logarithm with other work, so a clock's next deadline does not wait for it. Used by one thread.
 */
public final class ExponentialDraws {
  private long state;
  private double next;

  /** Continues from a {@link RandomStream#state()}. */
  public ExponentialDraws(long state) {
    this.state = state;
    next = RandomStream.exponentialAt(state);
  }

  /** Returns the same value as {@link RandomStream#nextExponential()} would. */
  public double next() {
    double drawn = next;
    state = RandomStream.after(state);
    next = RandomStream.exponentialAt(state);
    return drawn;
  }

  /** Returns the state of a {@link RandomStream} after the same number of draws. */
  public long state() {
    return state;
  }
}
