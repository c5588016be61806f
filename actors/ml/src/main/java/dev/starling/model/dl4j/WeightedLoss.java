package dev.starling.model.dl4j;

import java.util.Optional;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.nd4j.common.primitives.Pair;
import org.nd4j.linalg.activations.IActivation;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.lossfunctions.ILossFunction;

/**
 * Hands sample weights to a network's loss function as its mask, past the output layer. Given a
 * label mask, that layer would multiply the logits by the weights as well as the loss. Used by one
 * thread.
 */
final class WeightedLoss implements ILossFunction {
  private final ILossFunction loss;
  private INDArray weights;

  private WeightedLoss(ILossFunction loss) {
    this.loss = loss;
  }

  /** Wraps the loss function of a dense output layer; empty for another kind of layer. */
  static Optional<WeightedLoss> in(Layer last) {
    if (!(last.conf().getLayer() instanceof OutputLayer output)) {
      return Optional.empty();
    }
    WeightedLoss weighted = new WeightedLoss(output.getLossFn());
    output.setLossFn(weighted);
    return Optional.of(weighted);
  }

  /**
   * @param ofBatch a column vector with one weight per sample, borrowed; null if all are 1
   */
  void weigh(INDArray ofBatch) {
    weights = ofBatch;
  }

  @Override
  public double computeScore(
      INDArray labels, INDArray logits, IActivation activation, INDArray mask, boolean average) {
    return loss.computeScore(labels, logits, activation, weights, average);
  }

  @Override
  public INDArray computeScoreArray(
      INDArray labels, INDArray logits, IActivation activation, INDArray mask) {
    return loss.computeScoreArray(labels, logits, activation, weights);
  }

  @Override
  public INDArray computeGradient(
      INDArray labels, INDArray logits, IActivation activation, INDArray mask) {
    return loss.computeGradient(labels, logits, activation, weights);
  }

  @Override
  public Pair<Double, INDArray> computeGradientAndScore(
      INDArray labels, INDArray logits, IActivation activation, INDArray mask, boolean average) {
    return loss.computeGradientAndScore(labels, logits, activation, weights, average);
  }

  @Override
  public String name() {
    return loss.name();
  }
}
