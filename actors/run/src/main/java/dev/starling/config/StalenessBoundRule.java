package dev.starling.config;

import static dev.starling.keys.Keys.ALGORITHM;
import static dev.starling.keys.Keys.BETWEEN_MACHINES;
import static dev.starling.keys.Keys.CAPACITY;
import static dev.starling.keys.Keys.CLOCK;
import static dev.starling.keys.Keys.DP_EPSILON;
import static dev.starling.keys.Keys.MAX_STALENESS;
import static dev.starling.keys.Keys.MEAN_UPDATES;
import static dev.starling.keys.Keys.OPTIMIZER;
import static dev.starling.keys.Keys.PLACEMENT;
import static dev.starling.keys.Keys.SPLIT;
import static dev.starling.keys.Keys.STAGES;
import static dev.starling.keys.Keys.STALENESS_TARGET;
import static dev.starling.keys.Keys.STEP_SIZE;
import static dev.starling.keys.Keys.TAU;
import static dev.starling.keys.Keys.UPDATES;

import dev.starling.config.Resolver.Inputs;
import dev.starling.config.Rule.Choice;
import dev.starling.gossiprate.ShortRun;

/**
 * The default of {@code gossip.max-staleness}. At equal time, waiting for the link usually costs
 * more than staleness does. Machines with non-IID data therefore wait only where more steps cannot
 * make up for it.
 *
 * <p>Two kinds of non-IID runs have a bound. In a run of automatic length, and in a {@link
 * ShortRun}, fast learners would finish before their models have mixed. Under Adam, the machines
 * drift apart sooner than under SGD. If both apply, the smaller bound holds, and it is at least
 * twice the staleness target. If no model arrives at all, as behind a firewall, the run still ends:
 * with a bound of B steps, a learner makes about B steps per second.
 */
final class StalenessBoundRule {
  static final Rule<Double> RULE =
      Rule.of(MAX_STALENESS, StalenessBoundRule::bound)
          .reads(
              BETWEEN_MACHINES, SPLIT, PLACEMENT, UPDATES, MEAN_UPDATES, TAU, OPTIMIZER, STEP_SIZE)
          .reads(ALGORITHM, CAPACITY, CLOCK, DP_EPSILON, STAGES, STALENESS_TARGET);

  /**
   * The number of times that the models must cross the links in a run of automatic length. Under
   * strong label skew, 100 rounds cost more than a point of accuracy, also with synchronous
   * averaging. The value is empirical: three real nodes with one learner each need about this many
   * to end within a point of one machine. On a full link, the run's time grows in proportion to it.
   */
  private static final double MIXING_ROUNDS = 286;

  /**
   * The distance by which a parameter may move before the other machines hear of it; about the size
   * of a weight. Adam moves each parameter by up to the learning rate per step, even where its
   * gradient is small.
   */
  private static final double MAX_ADAM_DRIFT = 0.2;

  private StalenessBoundRule() {}

  private static Choice<Double> bound(Inputs in) {
    double ofLength = Double.POSITIVE_INFINITY;
    double ofAdam = Double.POSITIVE_INFINITY;
    if (!in.is(BETWEEN_MACHINES, ControlRules.PUSH)
        && !RunRules.isIid(in.get(SPLIT), in.get(PLACEMENT))) {
      // Only a shared limit stays auto in the run directory.
      if (in.stated(UPDATES).isEmpty() && RunRules.missingForUnequalSpeeds(in).isEmpty()) {
        ofLength = in.get(MEAN_UPDATES) / MIXING_ROUNDS * in.get(TAU);
      } else if (ShortRun.is(in.stated(UPDATES).orElse(0L)) && in.sites().isEmpty()) {
        ofLength = ShortRun.maxStaleness(in.get(UPDATES)) * in.get(TAU);
      }
      if (in.is(OPTIMIZER, "adam")) {
        ofAdam = MAX_ADAM_DRIFT / in.get(STEP_SIZE);
      }
    }
    double steps = Math.min(ofLength, ofAdam);
    if (Double.isInfinite(steps)) {
      return Choice.of(0.0, "no bound").keptAuto();
    }
    String reason =
        ofLength <= ofAdam
            ? "so that machines with non-IID data mix before the run ends"
            : "so that adam does not carry machines with non-IID data apart";
    // The mean lies up to a half below a bound, which must not undercut the target.
    double least = Math.max(1, 2 * in.get(STALENESS_TARGET)) * in.get(TAU);
    return Choice.of(Math.max(least, StepRules.rounded(steps)), reason).keptAuto();
  }
}
