package dev.starling.sim.experiment;

/** The run that a sweep point executes once per seed. Immutable. */
public interface Trial {
  /** Returns the value of an engine key, as written to the CSV files. */
  String setting(SweepKey key);

  /** Executes the run. Thread-safe. */
  TrialResult run(long seed);

  /** Returns the theoretical predictions only; the measurements are NaN. */
  TrialResult theory(long seed);

  /**
   * Returns the approximate cost of one run, in pushes of a small network. Used only to estimate
   * the remaining time.
   */
  double work();
}
