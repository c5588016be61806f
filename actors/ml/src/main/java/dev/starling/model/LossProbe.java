package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import org.agrona.CloseHelper;

/**
 * Computes losses and gradients at any parameters for one learner's algorithm, apart from the
 * learner's training. Used by the model's thread.
 */
final class LossProbe implements AutoCloseable {
  private final Model model;
  private final DataSet train;
  private final Batch batch;
  private final int batchSize;

  /** Has its own state of the module outside θ; null unless the model is a PyTorch module. */
  private final TorchLearner torch;

  /** A batch may change running statistics, so it gets a copy of θ. Null until it is needed. */
  private ParameterVector copy;

  private ParameterVector batchGradient;

  /**
   * @param batch scratch space
   * @param batchSize that of training, on which batch normalization depends
   */
  LossProbe(Model model, DataSet train, Batch batch, int batchSize) {
    this.model = model;
    this.train = train;
    this.batch = batch;
    this.batchSize = batchSize;
    torch = model instanceof TorchModel module ? module.addLearner() : null;
  }

  double loss(ParameterVector theta, int[] rows) {
    return Evaluator.loss(model, theta, train.subset(rows), batch);
  }

  /**
   * @param prepare draws the model's randomness before each batch
   */
  double lossAndGradient(
      ParameterVector theta, int[] rows, ParameterVector gradient, Runnable prepare) {
    if (copy == null) {
      copy = ParameterVector.allocate(model.parameters());
      batchGradient = ParameterVector.allocate(model.parameters());
    }
    gradient.fill(0);
    double loss = 0;
    // Batches of equal sizes, because batch normalization cannot take a last one of one sample.
    for (int first = 0, left = Math.ceilDiv(rows.length, batchSize); left > 0; left--) {
      int count = Math.ceilDiv(rows.length - first, left);
      batch.clear();
      batch.add(train, rows, first, count);
      first += count;
      copy.copyFrom(theta);
      prepare.run();
      double share = (double) count / rows.length;
      loss +=
          share
              * (torch == null
                  ? model.lossAndGradient(copy, batch, batchGradient)
                  : torch.lossAndGradient(copy, batch, batchGradient));
      Kernels.axpy((float) share, batchGradient, gradient);
    }
    return loss;
  }

  @Override
  public void close() {
    CloseHelper.closeAll(copy, batchGradient);
  }
}
