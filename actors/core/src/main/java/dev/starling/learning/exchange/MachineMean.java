package dev.starling.learning.exchange;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import org.agrona.CloseHelper;

/**
 * Estimates the mean model of a machine's k learners from its delegate alone. The delegate's model
 * y is offset from that mean, toward its own data. The drift correction would make the delegates'
 * models equal, and so keep the machines apart by those offsets. The anchor z averages the other
 * learners' models, but is too old to be exchanged. The estimate therefore is
 *
 * <pre>  y − (1 − 1/k)·u,   where u is a moving average of y − z</pre>
 *
 * <p>It is y itself for a single learner, and without an anchor. Otherwise it takes memory for two
 * models. Used by one thread.
 */
final class MachineMean implements AutoCloseable {
  /** With {@link #SMOOTHING}, u spans 16 steps, like the anchor's default lag. */
  private static final int PERIOD_STEPS = 4;

  private static final float SMOOTHING = 0.25f;

  private final ExchangedModel model;
  private final ParameterView slice = new ParameterView();

  /** u; null until it is needed, like {@link #estimate}. */
  private ParameterVector offset;

  private ParameterVector estimate;
  private long sampledAtSteps;

  MachineMean(ExchangedModel model) {
    this.model = model;
  }

  /**
   * Returns a vector as long as the model, in which the given range holds the estimate until the
   * next call.
   *
   * @param learners k
   */
  ParameterVector read(int from, int count, int learners) {
    if (learners < 2 || model.anchor() == null) {
      return model.parameters();
    }
    if (offset == null) {
      offset = ParameterVector.allocate(model.parameters().length());
      offset.fill(0);
      estimate = ParameterVector.allocate(offset.length());
    }
    long steps = model.counters().get(LearnerCounter.STEPS);
    if (steps - sampledAtSteps >= PERIOD_STEPS) {
      sampledAtSteps = steps;
      sample();
    }
    Kernels.clear(estimate, from, count);
    Kernels.axpy(1, slice.wrap(model.parameters(), from, count), estimate, from);
    Kernels.axpy(1f / learners - 1, slice.wrap(offset, from, count), estimate, from);
    return estimate;
  }

  @Override
  public void close() {
    CloseHelper.closeAll(offset, estimate);
  }

  private void sample() {
    Kernels.scale(1 - SMOOTHING, offset);
    Kernels.axpy(SMOOTHING, model.parameters(), offset);
    Kernels.axpy(-SMOOTHING, model.anchor(), offset);
    if (!model.guard().isSane(0, slice.wrap(offset, 0, offset.length()))) {
      // The average would outlast the diverged model.
      offset.fill(0);
    }
  }
}
