package dev.starling.learning;

import dev.starling.learning.settings.EvaluationSettings;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/**
 * An exponential moving average of a learner's model, for evaluation; see {@link
 * EvaluationSettings}. The k-th model enters with the weight max(1 − decay, 1/k), so the initial
 * model does not bias it. With a decay of 0 it is a copy of the last model added. It is not saved
 * in checkpoints, and starts again after a return. Used by one thread.
 *
 * <p>Models are taken after mixing: a synchronous learner's at the end of an update, an
 * asynchronous learner's just before its next step. Directly after a step, a model is biased
 * towards the learner's own data, and an average of such models keeps that bias.
 */
final class ModelAverage implements AutoCloseable {
  private final double decay;
  private final boolean afterMixing;
  private final ParameterVector average;
  private final boolean isSynchronous;
  private boolean isDue;
  private long count;
  private long lastMixings;

  private ModelAverage(
      double decay, boolean afterMixing, boolean isSynchronous, ParameterVector initial) {
    this.isSynchronous = isSynchronous;
    this.decay = decay;
    this.afterMixing = afterMixing;
    average = ParameterVector.allocate(initial.length());
    resetTo(initial);
  }

  /** Creates the average; returns null if the settings ask for the current model. */
  static ModelAverage of(LearnerSettings settings, ParameterVector initial) {
    double decay = settings.evaluation().emaDecay();
    boolean isSynchronous = settings.gossip().protocol() == GossipSettings.Protocol.ROUNDS;
    boolean afterMixing = settings.evaluation().afterMixing() && isSynchronous;
    return decay > 0 || afterMixing
        ? new ModelAverage(decay, afterMixing, isSynchronous, initial)
        : null;
  }

  /**
   * Returns the average, or {@code current} if an asynchronous learner has added no model yet. Such
   * a learner adds its first model at its second update, which a run of one update never reaches.
   */
  ParameterVector model(ParameterVector current) {
    return count == 0 && !isSynchronous ? current : average;
  }

  /** Forgets all earlier models. */
  void resetTo(ParameterVector model) {
    average.copyFrom(model);
    count = 0;
  }

  /**
   * Records the end of an update.
   *
   * @param mixings number of exchanges that the learner has completed
   */
  void onUpdate(ParameterVector model, long mixings) {
    if (afterMixing && mixings == lastMixings) {
      return;
    }
    lastMixings = mixings;
    if (isSynchronous) {
      add(model);
    } else {
      isDue = true;
    }
  }

  /** Adds an asynchronous learner's model if the coming step is the first of an update. */
  void beforeStep(ParameterVector model) {
    if (isDue) {
      isDue = false;
      add(model);
    }
  }

  private void add(ParameterVector model) {
    count++;
    float weight = (float) Math.max(1 - decay, 1.0 / count);
    Kernels.scale(1 - weight, average);
    Kernels.axpy(weight, model, average);
  }

  @Override
  public void close() {
    average.close();
  }
}
