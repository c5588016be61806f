package dev.starling.data.source;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * A random network that labels random rows, as in a teacher-student setup. Hidden unit j is |w·x|
 * for a unit vector w, and its output weights fall as 1/√j, so that a student keeps improving for a
 * long time. The scores are even functions of x, so a linear model learns nothing. Not thread-safe.
 */
final class TeacherNetwork {
  private static final int FEATURES = 32;
  private static final int HIDDEN = 48;
  private static final int CLASSES = 5;

  /** The mean of |z| for a standard normal z, which w·x nearly is. */
  private static final double UNIT_MEAN = Math.sqrt(2 / Math.PI);

  private static final double UNIT_DEVIATION = Math.sqrt(1 - 2 / Math.PI);

  private final RandomStream random;
  private final double[][] hiddenWeights = new double[HIDDEN][];
  private final double[][] outputWeights = new double[CLASSES][];

  TeacherNetwork(RandomStream random) {
    this.random = random;
    Arrays.setAll(hiddenWeights, unit -> unitVector(FEATURES, 0));
    Arrays.setAll(outputWeights, label -> unitVector(HIDDEN, 0.5));
  }

  /**
   * Draws rows whose features are uniform with mean 0 and variance 1.
   *
   * @param noise the standard deviation of the noise on each class's score, whose own is about 1
   */
  DataSet draw(String name, int size, double noise) {
    float[] x = new float[Math.multiplyExact(size, FEATURES)];
    float[] y = new float[size];
    double[] input = new double[FEATURES];
    double[] hidden = new double[HIDDEN];
    for (int row = 0; row < size; row++) {
      for (int i = 0; i < FEATURES; i++) {
        input[i] = Math.sqrt(3) * (2 * random.nextDouble() - 1);
        x[row * FEATURES + i] = (float) input[i];
      }
      for (int unit = 0; unit < HIDDEN; unit++) {
        hidden[unit] = (Math.abs(dot(hiddenWeights[unit], input)) - UNIT_MEAN) / UNIT_DEVIATION;
      }
      y[row] = label(hidden, noise);
    }
    return new DataSet(name, FEATURES, CLASSES, x, y);
  }

  private int label(double[] hidden, double noise) {
    int best = 0;
    double bestScore = Double.NEGATIVE_INFINITY;
    for (int label = 0; label < CLASSES; label++) {
      double score = dot(outputWeights[label], hidden) + noise * random.nextGaussian();
      if (score > bestScore) {
        best = label;
        bestScore = score;
      }
    }
    return best;
  }

  /** Draws a vector of norm 1 whose entry j, counted from 1, has a scale of j^−decay. */
  private double[] unitVector(int length, double decay) {
    double[] vector = new double[length];
    Arrays.setAll(vector, i -> random.nextGaussian() * StrictMath.pow(i + 1, -decay));
    double norm = Math.sqrt(dot(vector, vector));
    return Arrays.stream(vector).map(entry -> entry / norm).toArray();
  }

  private static double dot(double[] a, double[] b) {
    double sum = 0;
    for (int i = 0; i < a.length; i++) {
      sum += a[i] * b[i];
    }
    return sum;
  }
}
