package dev.starling.model.dl4j;

import dev.starling.params.ParameterVector;
import dev.starling.params.TensorSpans;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.deeplearning4j.nn.api.Trainable;
import org.deeplearning4j.nn.params.BatchNormalizationParamInitializer;

/**
 * The running means and variances of batch normalization, which are in θ but not trained by
 * gradient descent. DL4J reports their per-batch change, independent of the learning rate, as their
 * gradient. That change is therefore applied immediately and excluded from the optimizer's step.
 *
 * @param variances the subset that must stay positive; empty if DL4J keeps logarithms instead
 */
record RunningStatistics(int[] indices, int[] variances) {

  static RunningStatistics of(Dl4jNetwork layered) {
    List<Integer> found = new ArrayList<>();
    List<Integer> variances = new ArrayList<>();
    int next = 0;
    for (Trainable part : layered.inOrder()) {
      for (var parameter : part.paramTable(false).entrySet()) {
        int end = next + (int) parameter.getValue().length();
        for (; next < end; next++) {
          if (!part.updaterDivideByMinibatch(parameter.getKey())) {
            found.add(next);
            if (parameter.getKey().equals(BatchNormalizationParamInitializer.GLOBAL_VAR)) {
              variances.add(next);
            }
          }
        }
      }
    }
    return new RunningStatistics(
        found.stream().mapToInt(Integer::intValue).toArray(),
        variances.stream().mapToInt(Integer::intValue).toArray());
  }

  TensorSpans.Kind kindAt(int index) {
    if (Arrays.binarySearch(variances, index) >= 0) {
      return TensorSpans.Kind.VARIANCE;
    }
    return Arrays.binarySearch(indices, index) >= 0
        ? TensorSpans.Kind.STATISTIC
        : TensorSpans.Kind.WEIGHTS;
  }

  /** Updates the statistics in θ and zeroes their entries in the gradient. */
  void step(ParameterVector theta, ParameterVector gradient) {
    for (int index : indices) {
      theta.set(index, theta.get(index) - gradient.get(index));
      gradient.set(index, 0);
    }
  }
}
