package dev.starling.sim.experiment;

import dev.starling.config.IdleKey;
import java.util.List;
import java.util.Optional;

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

  /**
   * Returns false if no theory applies to a metric, although the rows of an earlier release may
   * hold one.
   */
  default boolean mayPredict(SweptFigure figure) {
    return true;
  }

  /** Returns whether the run needs real nodes, and the processors to itself. */
  default boolean isRealTime() {
    return false;
  }

  /** Returns the learning rate; empty if nothing is trained, or if the rate is tuned. */
  default Optional<LearningRate> learningRate() {
    return Optional.empty();
  }

  /**
   * The initial learning rate of a run.
   *
   * @param isDerived whether Starling has chosen it, and not the experiment's file
   */
  record LearningRate(double value, boolean isDerived) {}

  /** Returns the inputs as they are now; the files of a folder may change between calls. */
  default List<TrialInput> inputs() {
    return List.of();
  }

  /** Returns the settings that the run would ignore. */
  default List<IdleKey> warnings() {
    return List.of();
  }

  /** Returns the point's gossip rate if it is above 0, and the staleness law takes its place. */
  default Optional<IdleKey> overriddenRate() {
    return Optional.empty();
  }

  /** Returns sentences on the defaults that a reader of the results needs to know. */
  default List<String> notes() {
    return List.of();
  }
}
