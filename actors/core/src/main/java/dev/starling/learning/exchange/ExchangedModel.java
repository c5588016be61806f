package dev.starling.learning.exchange;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.params.ParameterVector;
import dev.starling.version.VersionVector;

/**
 * The model that represents a machine in a {@link MachineExchange}. The exchange only reads the
 * model; moves reach the model as frames.
 */
public interface ExchangedModel {
  ParameterVector parameters();

  /** Returns the moving average of the models that the learner receives; null if it keeps none. */
  ParameterVector anchor();

  VersionVector versions();

  DivergenceGuard guard();

  LearnerCounters counters();

  /** Returns whether the model is current: it is not missing, diverged, outdated or stopped. */
  boolean canExchange();

  /** Returns whether the model must be replaced by a peer's. */
  boolean needsModel();

  /** Returns the optimizer whose second moment the machines share; null if there is none. */
  AdamOptimizer sharedAdam();
}
