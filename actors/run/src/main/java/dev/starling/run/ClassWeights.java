package dev.starling.run;

import dev.starling.check.Check;
import dev.starling.data.DataSet;
import java.util.Arrays;
import java.util.List;

/**
 * Balanced class weights, as in scikit-learn: w_k = n / (K n_k) for n samples of K classes, n_k of
 * them in class k. Their mean over the samples is 1, so the learning rate keeps its meaning.
 */
final class ClassWeights {
  private ClassWeights() {}

  /**
   * Returns one weight per class, or null if the run does not use class weights.
   *
   * @param samples the data set whose classes are counted
   * @throws IllegalArgumentException if the run asks for weights with a regression task or a custom
   *     model
   */
  static float[] of(RunDescription run, DataSet samples) {
    if (!run.data().areClassesBalanced()) {
      return null;
    }
    Check.argument(
        samples.classes() != 0, "data.class-weights = balanced, but the task is regression");
    if (run.model().startsWith("class:")) {
      throw new IllegalArgumentException(
          "data.class-weights = balanced applies only to built-in models; a custom model must weight its samples with Batch.weight");
    }
    // A rare class may be absent from the sample of a sharded table.
    List<Long> ofTable = run.data().plan().rowsOfClasses();
    return ofTable.isEmpty()
        ? balanced(samples)
        : balanced(ofTable.stream().mapToLong(Long::longValue).toArray());
  }

  static float[] balanced(DataSet samples) {
    long[] counts = new long[samples.classes()];
    for (int row = 0; row < samples.size(); row++) {
      counts[(int) samples.target(row)]++;
    }
    return balanced(counts);
  }

  private static float[] balanced(long[] counts) {
    long samples = Arrays.stream(counts).sum();
    float[] weights = new float[counts.length];
    for (int i = 0; i < weights.length; i++) {
      weights[i] = counts[i] == 0 ? 1 : (float) samples / counts.length / counts[i];
    }
    return weights;
  }
}
