package dev.starling.learning;

import dev.starling.learning.mixing.FirstDraws;
import dev.starling.learning.stage.MicroBatchScheduler;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.random.RandomStream;
import java.util.Optional;

/**
 * The private side of a learner: its partition of the data and its loss on it. The gradient's
 * memory belongs to the task (learners on one thread may share it), so it is valid until the next
 * call on that thread.
 */
public interface LocalTask {

  /** Length of θ. */
  int parameters();

  /** Samples in the partition, at least 1. */
  int samples();

  /** Fills θ with the model's starting point. */
  void initialise(ParameterVector theta, RandomStream random);

  /**
   * Takes the next mini-batch, with {@code order} deciding which samples come next, and computes
   * the mean loss at θ and its gradient.
   *
   * @return the mean loss, which may be infinite or NaN when θ has diverged
   */
  double nextBatch(ParameterVector theta, RandomStream order);

  /**
   * Announces the step that {@link #nextBatch} begins; does nothing unless overridden.
   *
   * @param step mini-batches that the learner has trained on before
   * @param decouplesDecay whether a model's own weight decay must stay out of the gradient
   */
  default void beforeStep(long step, boolean decouplesDecay) {}

  /** Completes the optimizer's step on θ; does nothing unless overridden. */
  default void afterStep(ParameterVector theta, double stepSize) {}

  /** For {@link LearnerPrefetcher}: what the next batch begins with. Nothing, unless overridden. */
  default long prefetchSamples() {
    return 0;
  }

  /** A hash of which samples the partition has; 0 unless overridden. */
  default long partitionHash() {
    return 0;
  }

  /** Which samples the first batches had; those of no batch unless overridden. */
  default FirstDraws firstBatches() {
    return new FirstDraws();
  }

  /** The passes of a learner that holds one stage of a model; empty unless overridden. */
  default Optional<MicroBatchScheduler> passes() {
    return Optional.empty();
  }

  /** Gradient of the last batch, without weight decay; not to be kept. */
  ParameterVector gradient();

  /**
   * Others' models were mixed into θ: puts back what of it is this learner's alone. Nothing, unless
   * overridden.
   */
  default void putBackOwn(ParameterVector theta) {}

  /** All of θ is this learner's own, as after a batch; nothing, unless overridden. */
  default void onRestored(ParameterVector theta) {}

  /** θ is another's from now on, as a whole; nothing, unless overridden. */
  default void onReplaced() {}

  /**
   * Writes what decides which samples come next, apart from the stream of the order; nothing unless
   * overridden.
   */
  default void save(StateWriter out) {}

  /** Reads what {@link #save} has written. */
  default void restore(StateReader in) {}

  /** Whether {@link #putBackOwn} may ever change θ. */
  default boolean hasOwnParameters() {
    return true;
  }
}
