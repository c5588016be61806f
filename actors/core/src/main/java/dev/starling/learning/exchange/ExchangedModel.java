package dev.starling.learning.exchange;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.params.ParameterVector;
import dev.starling.params.TensorSpans;
import dev.starling.version.VersionVector;

/**
 * The model that represents a machine in a {@link MachineExchange}. The exchange only reads the
 * model; moves reach the model as frames. The default methods describe a model that is always up to
 * date. A model in another process overrides them, and is read a fragment at a time.
 */
public interface ExchangedModel {
  ParameterVector parameters();

  /** Returns the tensors of {@link #parameters}, which the quantization keeps apart. */
  default TensorSpans tensors() {
    return TensorSpans.UNKNOWN;
  }

  /** Returns which part of a larger model {@link #parameters} is. */
  default Fragment fragment() {
    return Fragment.WHOLE;
  }

  /**
   * Returns the most values that a request may have under way, which is also a responder's memory
   * per request. Must be the same on all machines, and the whole length if {@link #needsModel} can
   * be true.
   */
  default int maxWindow() {
    return parameters().length();
  }

  /** Returns whether a request that is due may begin; if so, it begins. */
  default boolean tryBeginRequest() {
    return true;
  }

  /** Returns whether further values of the own request may be prefetched now. */
  default boolean mayExtendRequest() {
    return true;
  }

  /** Returns whether a peer that has not answered the latest slice has had the chance to. */
  default boolean couldHaveAnswered(int peer) {
    return true;
  }

  /** Asks that {@link #versionAt} reach at least {@code version} for these values. */
  default void prefetch(int offset, int count, long version) {}

  /** Returns the own version that these {@link #parameters} contain. */
  default long versionAt(int offset, int count) {
    return versions().own();
  }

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
