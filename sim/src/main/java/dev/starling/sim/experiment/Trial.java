package dev.starling.sim.experiment;

import dev.starling.config.IdleKey;
import java.util.List;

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

  /** Returns the inputs as they are now; the files of a folder may change between calls. */
  default List<TrialInput> inputs() {
    return List.of();
  }

  /** Returns a line "KEY = VALUE has no effect: CAUSE" for each key that the run would ignore. */
  default List<IdleKey> warnings() {
    return List.of();
  }

  /** Returns sentences on the defaults that a reader of the results needs to know. */
  default List<String> notes() {
    return List.of();
  }
}
