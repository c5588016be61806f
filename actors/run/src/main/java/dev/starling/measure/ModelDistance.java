package dev.starling.measure;

import dev.starling.params.ParameterVector;

/**
 * Computes the exact consensus distance: the root mean square, over models and parameters, of the
 * distance to the mean model. Sums are taken of differences to the first model, which avoids
 * cancellation when the models agree in most digits. Used by one thread.
 */
public final class ModelDistance {
  private final float[] first;
  private final float[] values;
  private final double[] sums;
  private final double[] squares;
  private int models;

  public ModelDistance(int parameters) {
    first = new float[parameters];
    values = new float[parameters];
    sums = new double[parameters];
    squares = new double[parameters];
  }

  /** Adds one model. */
  public void add(ParameterVector theta) {
    theta.copyTo(0, values, 0, values.length);
    add(values);
  }

  /** Adds one model; the array is not kept. */
  public void add(float[] theta) {
    if (models++ == 0) {
      System.arraycopy(theta, 0, first, 0, first.length);
      return;
    }
    for (int i = 0; i < first.length; i++) {
      double difference = (double) theta[i] - first[i];
      sums[i] += difference;
      squares[i] += difference * difference;
    }
  }

  /** Returns the moments of the models added so far. */
  public ModelMoments moments() {
    double[] means = new double[sums.length];
    double variance = 0;
    for (int i = 0; i < sums.length; i++) {
      double mean = sums[i] / models;
      means[i] = first[i] + mean;
      variance += Math.max(0, squares[i] / models - mean * mean);
    }
    return models == 0 ? ModelMoments.NONE : new ModelMoments(models, means, variance);
  }

  /** Returns the distance; NaN without models. */
  public double rms() {
    return moments().rms();
  }
}
