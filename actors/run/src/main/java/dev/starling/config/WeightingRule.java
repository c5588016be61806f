package dev.starling.config;

import static dev.starling.keys.Keys.EPOCHS;
import static dev.starling.keys.Keys.MEAN_UPDATES;
import static dev.starling.keys.Keys.PLACEMENT;
import static dev.starling.keys.Keys.UPDATES;
import static dev.starling.keys.Keys.WEIGHTING;

import dev.starling.config.Rule.Choice;
import dev.starling.run.RunDescription;
import java.util.Optional;

/**
 * Chooses {@code steps.weighting}, in the two steps of {@link LearnerRules}. An update without
 * training saves time only if another learner can use the core. The lanes must then be balanced by
 * the learners' work, which only a standalone node can do; the nodes of a cluster compute each
 * other's lanes from the learner ids.
 */
final class WeightingRule {
  static final String FREQUENCY = "frequency";

  static final Rule<String> RULE =
      Rule.of(
          WEIGHTING,
          in ->
              Choice.of(
                  "rate",
                  "frequency is only for non-IID learners that share the cores of train until a plateau"));

  private WeightingRule() {}

  /** A stated length or pace is a number of mini-batches, none of which may be left out. */
  static boolean mayFollowCores(RunDescription run, Resolver resolver) {
    return !resolver.isStated(WEIGHTING)
        && run.canWeightByFrequency()
        && run.endsOnPlateau()
        && !resolver.isStated(UPDATES)
        && !resolver.isStated(MEAN_UPDATES)
        && resolver.get(EPOCHS) == 0
        && !run.clock().isPaced()
        && !RunRules.isIid(run.data().split(), resolver.get(PLACEMENT));
  }

  /** Returns the choice for a run that {@link #mayFollowCores}; empty to keep {@link #RULE}'s. */
  static Optional<Choice<String>> on(Hardware hardware, RunDescription run) {
    boolean isStandalone = hardware.nodes().size() == 1 && !hardware.mayGrow();
    return isStandalone && run.learners() > hardware.lanes()
        ? Optional.of(Choice.of(FREQUENCY, "learners share cores, and no length is stated"))
        : Optional.empty();
  }
}
