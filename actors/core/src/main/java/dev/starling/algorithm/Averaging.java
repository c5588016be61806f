package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * The iterate averaging that an algorithm adds to push gossip: {@link Anchor}, {@link
 * PrimalAveraging} or {@link #NONE}. A learner gossips the model y, takes its gradient at a point
 * x, and is evaluated at a moving average z. The default methods are plain gossip, where x = y = z.
 *
 * <p>An update calls {@link #beginUpdate}, and then for each step {@link #beginStep}, {@link
 * #endStep} and {@link #countStep}. The caller owns y. Used by one thread.
 */
public interface Averaging extends AutoCloseable {
  /** Stateless, so all learners share this instance. */
  Averaging NONE = new Averaging() {};

  /** Returns z, without giving up its ownership. */
  default ParameterVector model(ParameterVector y) {
    return y;
  }

  /** Returns whether z averages the received models, and so estimates the consensus. */
  default boolean tracksPeers() {
    return false;
  }

  /** Returns whether steps leave y untouched until {@link #endBlock}. */
  default boolean hasBlocks() {
    return false;
  }

  /** Returns whether the partitions are IID, so that a faster peer's lead is no drift. */
  default boolean assumesIid() {
    return false;
  }

  /** Sets x = z = y, at the start and after y has been replaced. */
  default void resetTo(ParameterVector y) {}

  /** Announces that the next model replaces the outdated y of a checkpoint. */
  default void onReturned() {}

  /** Drops the current block's steps, once that model has arrived. */
  default void discardBlock() {}

  /**
   * Adapts to the exchanges between machines.
   *
   * @param updateLength the configured updates that count as one; 0 without exchanges
   * @param machineLearners the learners on this machine
   */
  default void followExchanges(int updateLength, int machineLearners) {}

  /** Sets the staleness that the gossip rate or the link gives. */
  default void expectStaleness(double steps) {}

  /** Returns the largest objective scale that the next update can absorb. */
  default double absorbableScale() {
    return Double.POSITIVE_INFINITY;
  }

  /**
   * Returns the factor on the learning rate of the update that is starting.
   *
   * @param meanUpdates updates per learner so far
   * @param progress the share of the schedule that has passed
   */
  default double beginUpdate(double objectiveScale, double meanUpdates, double progress) {
    return 1;
  }

  /** Returns x, at which the caller must take the gradient and the optimizer's step. */
  default ParameterVector beginStep(ParameterVector y) {
    return y;
  }

  /** Returns a further factor on the learning rate of the step in progress. */
  default double stepFactor() {
    return 1;
  }

  /** Takes over the optimizer's change of x. */
  default void endStep(ParameterVector y, boolean endsUpdate) {}

  /** Stands for all calls of an update in which the learner does not train. */
  default void skipUpdate(ParameterVector y) {}

  /** Counts a step, and returns whether the block must end. */
  default boolean countStep() {
    return false;
  }

  /** Applies the block's steps to y; see {@link PrimalAveraging#endBlock}. */
  default void endBlock(ParameterVector y, double meanSteps, int learners, double rateShare) {}

  /**
   * Mixes a slice of a received model into y.
   *
   * @param importance the source's weight in z, with a mean of 1 over the received models
   */
  default void mix(
      ParameterVector y, int offset, ParameterView received, double weight, double importance) {
    Kernels.mix(y, offset, received, (float) weight);
  }

  /** Adds a slice of a move between machines to y. */
  default void move(ParameterVector y, int offset, ParameterView move) {
    Kernels.axpy(1, move, y, offset);
  }

  /**
   * Returns the weight of a move in the {@link DriftCorrection}.
   *
   * @param plainWeight the weight under plain gossip
   * @param peerSpeed the peer's updates divided by this learner's; above 0
   */
  default double moveWeight(double plainWeight, double peerSpeed) {
    return plainWeight;
  }

  /** Returns the updates by which z trails the pushed models; NaN without an average. */
  default double lagUpdates(int stepsPerUpdate) {
    return Double.NaN;
  }

  /** Returns the steps that are not yet in y; NaN without an average. */
  default double pendingSteps() {
    return Double.NaN;
  }

  default void save(StateWriter out) {}

  default void restore(StateReader in) {}

  @Override
  default void close() {}
}
