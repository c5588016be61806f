package dev.starling.sim.staleness;

import dev.starling.random.RandomStream;

/** The ticks of many clocks, merged in time order. Not thread-safe. */
interface Ticks {

  /**
   * Creates one clock per rate, with the shift of {@code law}. Poisson clocks are superposed into
   * one process, which needs no queue; other clocks are queued and start in their stationary state.
   *
   * @param rates the rates of the exponential parts
   */
  static Ticks of(RenewalLaw law, double[] rates, RandomStream random) {

    return law.isPoisson()
        ? new PoissonTicks(rates, random)
        : new RenewalTicks(rates, law.shift(), random);
  }

  /** Returns the time of the next tick, in time units. */
  double time();

  /** Returns the index of the clock that ticks next. */
  int slot();

  void advance();
}
