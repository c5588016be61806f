package dev.starling.sim.experiment;

import java.nio.file.Path;
import java.util.Map;

/** Trains learners in virtual time for experiments. Thread-safe. */
public interface TrialHost {
  /** The file of {@link #resumeIn} with the results of tuning. */
  String TUNING_FILE = "tuning.csv";

  /**
   * Validates a plan before the sweep starts.
   *
   * @throws IllegalArgumentException with a message that names the offending key
   */
  void check(TrialPlan plan);

  /** Executes the plan's repeats for one seed, each with its own derived seed. */
  TrialMeasurement run(TrialPlan plan, long seed);

  /** Returns the theoretical predictions; a metric without one is absent or NaN. */
  Map<SweptFigure, Double> theory(TrialPlan plan, long seed);

  /** Names the directory for the results of tuning, and loads those that this release has made. */
  default void resumeIn(Path directory, String release) {}
}
