package dev.starling.ops.bench.training;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;

/** Generates synthetic data of a given shape. */
public final class GeneratedData {
  private GeneratedData() {}

  /** Generates samples with uniformly drawn classes. Half of the features are 0, as in images. */
  public static DataSet of(int samples, int features, int classes) {
    RandomStream random = RandomStream.named(1, "data", 0);
    float[] values = new float[Math.multiplyExact(samples, features)];
    for (int i = 0; i < values.length; i++) {
      values[i] = random.nextInt(2) == 0 ? 0 : (float) random.nextDouble();
    }
    float[] targets = new float[samples];
    for (int i = 0; i < samples; i++) {
      targets[i] = random.nextInt(classes);
    }
    return new DataSet("generated", features, classes, values, targets);
  }

  /**
   * Generates normally distributed columns. The class is the largest in magnitude of the first
   * {@code classes} columns after noise, so that a model has something to learn and its units stay
   * alive.
   */
  static DataSet table(int rows, int columns, int classes) {
    RandomStream random = RandomStream.named(1, "table", 0);
    float[] values = new float[Math.multiplyExact(rows, columns)];
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) random.nextGaussian();
    }
    float[] targets = new float[rows];
    for (int row = 0; row < rows; row++) {
      double highest = Double.NEGATIVE_INFINITY;
      for (int label = 0; label < classes; label++) {
        double score = Math.abs(values[row * columns + label]) + random.nextGaussian();
        if (score > highest) {
          highest = score;
          targets[row] = label;
        }
      }
    }
    return new DataSet("generated", columns, classes, values, targets);
  }
}
