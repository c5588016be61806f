package dev.starling.learning;

import dev.starling.algorithm.LocalModel;
import dev.starling.algorithm.Optimizer;
import dev.starling.learning.mixing.FirstDraws;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.params.Kernels;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.params.TensorMask;
import dev.starling.params.TensorSpans;
import dev.starling.random.RandomStream;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A learner's local objective: its data partition and the loss on it. The task owns the gradient's
 * memory, which learners on one thread may share, so a gradient is valid only until the next call
 * on that thread.
 */
public interface LocalTask extends LocalModel {

  /** Returns the length of θ. */
  int parameters();

  /** Returns the layers of θ; one for all of θ by default. */
  @Override
  default List<LayerRange> layers() {
    return LayerRange.consecutive(parameters());
  }

  /** Returns the tensors of θ, which the quantization keeps apart; unknown by default. */
  default TensorSpans tensors() {
    return TensorSpans.UNKNOWN;
  }

  /** Creates the learner's optimizer, which the caller must close before this task's model. */
  default Optimizer createOptimizer(OptimizerSettings settings, int stepsPerUpdate) {
    return settings.create(parameters());
  }

  /** Fills θ with the model's initial parameters. */
  void initialise(ParameterVector theta, RandomStream random);

  /**
   * Draws the next mini-batch, sampled with {@code order}, and computes the mean loss at θ and its
   * gradient.
   *
   * @return the mean loss, which may be infinite or NaN when θ has diverged. A task that queues its
   *     batches on a device returns that of the batch before; see {@link #hasLoss}.
   */
  double nextBatch(ParameterVector theta, RandomStream order);

  /** Returns false if the last batch has returned 0, because it was queued and follows no other. */
  default boolean hasLoss() {
    return true;
  }

  /** Waits for the loss of the last batch if that was queued; empty by default. */
  default OptionalDouble awaitLoss() {
    return OptionalDouble.empty();
  }

  /**
   * Announces the step that {@link #nextBatch} begins; does nothing by default.
   *
   * @param step number of mini-batches that the learner has trained on so far
   * @param decouplesDecay whether a model's own weight decay must stay out of the gradient
   */
  default void beforeStep(long step, boolean decouplesDecay) {}

  /**
   * Announces the learning rate of that step, by which a device tells if it would diverge.
   *
   * @param rate 0 if the step does not grow with the gradient, as under Adam
   */
  default void expectRate(double rate) {}

  /**
   * Returns the indices in θ of moving averages that each batch updates without a gradient, such as
   * those of batch normalization; none by default. Callers must not modify the array.
   */
  default int[] runningStatistics() {
    return new int[0];
  }

  /** Returns those of the {@link #runningStatistics} that must stay positive; none by default. */
  default int[] runningVariances() {
    return new int[0];
  }

  /** Returns the factor on a decoupled weight decay after the last batch; 1 by default. */
  default double decayFactor() {
    return 1;
  }

  /** Returns the tensors that the last batch gave a gradient; all by default. */
  default TensorMask withGradient() {
    return TensorMask.ALL;
  }

  /** Completes the optimizer's step on θ; does nothing by default. */
  default void afterStep(ParameterVector theta, double stepSize) {}

  /** Prefetches the start of the next batch; see {@link LearnerPrefetcher}. No-op by default. */
  default long prefetchSamples() {
    return 0;
  }

  /** Returns a hash that identifies the partition's samples; 0 by default. */
  default long partitionHash() {
    return 0;
  }

  /** Returns a hash of the samples in the first batches; that of no batches by default. */
  default FirstDraws firstBatches() {
    return new FirstDraws();
  }

  /**
   * Returns the learners whose θ has the same meaning as this one's, and can be mixed with it;
   * empty, the default, if all have.
   */
  default Optional<BitSet> replicas(int learners) {
    return Optional.empty();
  }

  /**
   * Returns the learner's protocol: {@code gossip}, which a task that sends messages of its own
   * wraps.
   */
  default GossipProtocol extend(GossipProtocol gossip, MixedModel model) {
    return gossip;
  }

  /** Returns the gradient of the last batch, without weight decay. Callers must not keep it. */
  ParameterVector gradient();

  /** Scales that gradient down to a Euclidean norm, if it is longer. */
  default void clipGradient(float norm) {
    Kernels.clipNorm(gradient(), norm);
  }

  /** Returns whether the model has tensors outside θ, which no peer could replace. */
  default boolean hasPersonalTensors() {
    return false;
  }

  /**
   * Returns the model that consists of a θ and the learner's personal tensors, valid until the next
   * call to this task; θ itself by default.
   */
  default ParameterVector wholeModel(ParameterVector theta) {
    return theta;
  }

  /**
   * Restores the learner's local (unshared) parameters after peers' models were mixed into θ. Does
   * nothing by default.
   */
  default void putBackOwn(ParameterVector theta) {}

  /**
   * Signals that θ was restored and is all the learner's own, as after a batch. No-op by default.
   */
  default void onRestored(ParameterVector theta) {}

  /** Signals that a peer's model has replaced all of θ. Does nothing by default. */
  default void onReplaced() {}

  /**
   * Writes the sampler's state, apart from the random stream that orders the samples. Writes
   * nothing by default.
   */
  default void save(StateWriter out) {}

  /** Reads what {@link #save} has written. */
  default void restore(StateReader in) {}

  /** Frees the copy of the local parameters, when the learner ends. No-op by default. */
  default void onClosed() {}

  /** Whether {@link #putBackOwn} may ever change θ. */
  default boolean hasOwnParameters() {
    return true;
  }
}
