package dev.starling.sim.experiment;

import dev.starling.config.IdleKey;
import dev.starling.config.RunCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Trains learners in virtual or in real time for experiments. Thread-safe. */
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

  /** Returns the stated settings that have no effect on this host. */
  default List<IdleKey> idleKeys(TrialPlan plan) {
    return plan.idleKeys(RunCommand.EXPERIMENT);
  }

  /** Describes the nodes of a host in real time; empty for the simulator. */
  default Optional<String> realNodes() {
    return Optional.empty();
  }

  /** Returns the host of the points in virtual time. */
  default TrialHost simulator() {
    return this;
  }
}
