package dev.starling.sim.experiment;

import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import dev.starling.config.RunConfigException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;

/** Backend that runs the points of an experiment and defines its keys, diagnostics and metrics. */
public interface SweepEngine {

  /** The check of runs in real time. */
  SweepCheck SHORTFALL =
      new SweepCheck(
          "rate_shortfall",
          "fraction by which a run in real time missed its update or gossip rate; above 0, the run has no metrics");

  /**
   * Returns all keys that an experiment may set, from the slowest-varying to the fastest, with
   * those in {@code written} that only the run itself can validate.
   */
  default List<String> known(Set<String> written) {
    return keys(Set.of()).stream().map(SweepKey::key).toList();
  }

  /**
   * Returns the setting columns for an experiment that sets the keys in {@code mentioned}. Those
   * that every experiment has get their {@link SweepKey#fallback}; others are left to the run.
   */
  List<SweepKey> keys(Set<String> mentioned);

  /** Returns the key of the learner count, on which {@code from} blocks are conditioned. */
  String learnersKey();

  /** Returns the number of learners that the other settings of a point leave no choice about. */
  default OptionalInt impliedLearners(Map<String, ConfigValue> settings) {
    return OptionalInt.empty();
  }

  /** Returns whether a value of {@code key} is a list, so that only a list of lists sweeps it. */
  default boolean takesList(String key) {
    return false;
  }

  List<SweptFigure> figures();

  /**
   * Returns this engine with the further metrics that the algorithms and models of a file declare.
   *
   * @param valuesOf returns all values that the file gives a key
   * @throws RunConfigException with location and key, if such a metric's name is taken
   */
  default SweepEngine withMetricsOf(
      Function<String, List<ConfigValue>> valuesOf, Function<ConfigOrigin, String> place) {
    return this;
  }

  /** Returns whether a row also lists the hyperparameters that its run has used. */
  default boolean recordsRecipes() {
    return false;
  }

  /** Returns the metrics that can have a curve. */
  default List<SweptFigure> curves() {
    return figures().stream().filter(SweptFigure::hasCurve).toList();
  }

  /** Returns the diagnostic columns that a row has in addition to its metrics. */
  default List<SweepCheck> checks() {
    return List.of();
  }

  /**
   * Builds the trial of one sweep point.
   *
   * @throws RunConfigException with location and key, if the point cannot be run
   */
  Trial trial(PointSettings settings, long seed, Set<SweptFigure> wanted);

  /** Names the directory for intermediate results, and loads those of an earlier start. */
  default void resumeIn(Path directory, String release) {}

  /** A diagnostic column of the rows, as opposed to a metric. */
  record SweepCheck(String column, String meaning) {}
}
