package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.starling.data.DataSet;
import dev.starling.model.Batch;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.params.ParameterVector;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The objective of a run with class or sample weights. Such a run gives up some of its unweighted
 * scores on purpose.
 *
 * @param loss the weighted mean loss of the saved model; null if it is not finite
 * @param lossOfConstant that of predicting the weighted class shares, or the weighted mean
 */
public record WeightedScore(Double loss, Double lossOfConstant) {
  private static final int BATCH_ROWS = 256;

  public WeightedScore {
    loss = Finite.orNull(loss);
    lossOfConstant = Finite.orNull(lossOfConstant);
  }

  /**
   * Evaluates a model.
   *
   * @param areClassesBalanced whether a sample's weight is divided by the size of its class
   */
  public static WeightedScore of(
      ModelSpec kind, float[] theta, DataSet samples, boolean areClassesBalanced) {
    double[] shares = shares(samples, areClassesBalanced);
    try (Model model = kind.create(samples.features(), samples.classes(), BATCH_ROWS);
        ParameterVector values = ParameterVector.allocate(theta.length);
        Batch batch = Batch.allocate(BATCH_ROWS, samples.features())) {
      values.copyFrom(theta);
      float[] outputs = new float[BATCH_ROWS * model.outputs()];
      double loss = 0;
      for (int first = 0; first < samples.size(); first += BATCH_ROWS) {
        batch.clear();
        batch.addRange(samples, first, Math.min(BATCH_ROWS, samples.size() - first));
        model.predict(values, batch, outputs);
        for (int row = 0; row < batch.rows(); row++) {
          loss += shares[first + row] * Evaluator.lossOf(model, batch, outputs, row);
        }
      }
      return new WeightedScore(
          loss, model.classifies() ? entropy(samples, shares) : variance(samples, shares) / 2);
    }
  }

  @JsonIgnore
  public boolean isBetterThanConstant() {
    return loss != null && lossOfConstant != null && loss < lossOfConstant;
  }

  /** Returns the weight of each sample, scaled to a sum of 1. */
  private static double[] shares(DataSet samples, boolean areClassesBalanced) {
    double[] weights = IntStream.range(0, samples.size()).mapToDouble(samples::weight).toArray();
    if (areClassesBalanced) {
      double[] sizes = sumsByClass(samples, row -> 1);
      Arrays.setAll(weights, row -> weights[row] / sizes[(int) samples.target(row)]);
    }
    double sum = Arrays.stream(weights).sum();
    return Arrays.stream(weights).map(weight -> weight / sum).toArray();
  }

  private static double[] sumsByClass(DataSet samples, IntToDoubleFunction ofRow) {
    double[] sums = new double[Math.max(2, samples.classes())];
    for (int row = 0; row < samples.size(); row++) {
      // A binary classifier on a numeric target takes every value but 1 for class 0.
      int label = samples.classes() > 0 || samples.target(row) == 1 ? (int) samples.target(row) : 0;
      sums[label] += ofRow.applyAsDouble(row);
    }
    return sums;
  }

  private static double entropy(DataSet samples, double[] shares) {
    return Arrays.stream(sumsByClass(samples, row -> shares[row]))
        .filter(share -> share != 0)
        .map(share -> share * StrictMath.log(1 / share))
        .sum();
  }

  private static double variance(DataSet samples, double[] shares) {
    double mean =
        IntStream.range(0, shares.length)
            .mapToDouble(row -> shares[row] * samples.target(row))
            .sum();
    return IntStream.range(0, shares.length)
        .mapToDouble(
            row -> shares[row] * (samples.target(row) - mean) * (samples.target(row) - mean))
        .sum();
  }
}
