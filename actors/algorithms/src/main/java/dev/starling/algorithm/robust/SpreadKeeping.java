package dev.starling.algorithm.robust;

import dev.starling.params.ParameterVector;
import java.util.BitSet;
import java.util.List;

/**
 * Variance-corrected averaging: takes the graph-weighted mean x̄ of the models, then rescales its
 * parameters to the variance of a single model.
 *
 * <pre>  x_i ← m + (x̄ − m)·√(s² / Var(x̄))</pre>
 *
 * <p>m and Var(x̄) are taken over the parameters of a layer, and s² is the mean of that layer's
 * variance in the input models. The mean of k independently initialized models has 1/k of their
 * variance, too little to train from. Once models agree the factor is near 1; below {@value
 * #LEAST_FACTOR} no correction is applied, or gradient noise would never average out. Layer
 * boundaries are unknown here, so each block of {@value #BLOCK} consecutive parameters counts as a
 * layer. Source: Tian, Al-Ars, Kitsak and Hofstee, arXiv 2404.04616.
 */
final class SpreadKeeping implements RobustRule {
  static final double LEAST_FACTOR = 1.1;

  private static final int BLOCK = 1024;

  @Override
  public BitSet mix(ParameterVector theta, List<ParameterVector> others, double[] weights) {
    double own = 1;
    for (double weight : weights) {
      own -= weight;
    }
    float[] model = new float[BLOCK];
    for (int from = 0; from < theta.length(); from += BLOCK) {
      int count = Math.min(BLOCK, theta.length() - from);
      double[] mean = new double[count];
      theta.copyTo(from, model, 0, count);
      double variance = add(own, model, mean);
      for (int other = 0; other < weights.length; other++) {
        others.get(other).copyTo(from, model, 0, count);
        variance += add(weights[other], model, mean);
      }
      correct(mean, variance, model);
      theta.copyFrom(from, model, 0, count);
    }
    BitSet used = new BitSet();
    used.set(0, others.size());
    return used;
  }

  /** Adds a model to the weighted mean and returns its contribution to the mean variance. */
  private static double add(double weight, float[] model, double[] mean) {
    double sum = 0;
    double squares = 0;
    for (int i = 0; i < mean.length; i++) {
      mean[i] += weight * model[i];
      sum += model[i];
      squares += (double) model[i] * model[i];
    }
    return weight * Math.max(0, squares - sum * sum / mean.length) / mean.length;
  }

  private static void correct(double[] mean, double variance, float[] corrected) {
    double middle = 0;
    double squares = 0;
    for (double value : mean) {
      middle += value / mean.length;
      squares += value * value / mean.length;
    }
    double factor = Math.sqrt(variance / (squares - middle * middle));
    boolean isNeeded = factor >= LEAST_FACTOR && Double.isFinite(factor);
    for (int i = 0; i < mean.length; i++) {
      corrected[i] = (float) (isNeeded ? middle + (mean[i] - middle) * factor : mean[i]);
    }
  }
}
