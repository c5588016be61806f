package dev.starling.run;

import dev.starling.data.DataSet;

/**
 * Weights by which every class counts as much as any other, however few samples it has: w_k = n /
 * (K n_k) for n samples of K classes, n_k of them in class k. In the mean over the samples they are
 * 1, so that step sizes keep their meaning.
 */
final class ClassWeights {
  private ClassWeights() {}

  /**
   * @param samples whose classes are counted
   * @return one weight for each class; null when the run wants none
   * @throws IllegalArgumentException when the run wants some, and cannot have them
   */
  static float[] of(RunDescription run, DataSet samples) {
    if (!run.data().areClassesBalanced()) {
      return null;
    }
    if (samples.classes() == 0) {
      throw new IllegalArgumentException(
          "data.class-weights = balanced, and the targets are numbers, not classes");
    }
    if (run.model().startsWith("class:")) {
      throw new IllegalArgumentException(
          "data.class-weights = balanced is for Starling's models: one of your own weighs samples"
              + " itself, by Batch.weight");
    }
    return balanced(samples);
  }

  static float[] balanced(DataSet samples) {
    int[] counts = new int[samples.classes()];
    for (int row = 0; row < samples.size(); row++) {
      counts[(int) samples.target(row)]++;
    }
    float[] weights = new float[counts.length];
    for (int i = 0; i < weights.length; i++) {
      weights[i] = counts[i] == 0 ? 1 : (float) samples.size() / counts.length / counts[i];
    }
    return weights;
  }
}
