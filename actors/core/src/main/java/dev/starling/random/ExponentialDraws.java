package dev.starling.random;

/**
 * The exponential values of a stream, each worked out one draw early: a clock's next deadline then
 * does not wait for a logarithm, which the processor takes beside other work. Used by one thread.
 */
public final class ExponentialDraws {
  private long state;
  private double next;

  /** Goes on from a {@link RandomStream#state()}. */
  public ExponentialDraws(long state) {
    this.state = state;
    next = RandomStream.exponentialAt(state);
  }

  /** As {@link RandomStream#nextExponential()}. */
  public double next() {
    double drawn = next;
    state = RandomStream.after(state);
    next = RandomStream.exponentialAt(state);
    return drawn;
  }

  /** That of a stream which has given as many values. */
  public long state() {
    return state;
  }
}
