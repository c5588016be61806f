package dev.starling.model.dl4j;

import dev.starling.params.ParameterVector;
import dev.starling.params.TensorSpans;
import java.util.List;

/**
 * The running means and variances of batch normalization, which are in θ but not trained by
 * gradient descent. DL4J reports their per-batch change, independent of the learning rate, as their
 * gradient. That change is therefore applied immediately and excluded from the optimizer's step.
 *
 * @param variances the subset that must stay positive; empty if DL4J keeps logarithms instead
 */
record RunningStatistics(int[] indices, int[] variances) {

  static RunningStatistics of(List<ParameterBlock> blocks) {
    return new RunningStatistics(
        ParameterBlock.indicesOf(blocks, block -> block.kind() != TensorSpans.Kind.WEIGHTS),
        ParameterBlock.indicesOf(blocks, block -> block.kind() == TensorSpans.Kind.VARIANCE));
  }

  /** Updates the statistics in θ and zeroes their entries in the gradient. */
  void step(ParameterVector theta, ParameterVector gradient) {
    for (int index : indices) {
      theta.set(index, theta.get(index) - gradient.get(index));
      gradient.set(index, 0);
    }
  }
}
