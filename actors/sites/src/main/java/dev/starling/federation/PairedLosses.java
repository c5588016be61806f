package dev.starling.federation;

import dev.starling.data.DataSet;
import dev.starling.model.Evaluator;
import dev.starling.saved.ModelDescription;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/**
 * Compares two models on the same rows. Their losses on one row are strongly correlated, so the
 * mean of the differences is far more certain than either mean.
 *
 * @param gain the baseline's mean loss minus the model's
 * @param standardError of the gain; infinite for fewer than two rows
 */
record PairedLosses(int rows, double gain, double standardError) {
  /** Takes the loss of each row, under the model and under the baseline. */
  static PairedLosses of(double[] model, double[] baseline) {
    SummaryStatistics gains = new SummaryStatistics();
    for (int row = 0; row < model.length; row++) {
      gains.addValue(baseline[row] - model[row]);
    }
    return new PairedLosses(
        model.length,
        gains.getMean(),
        model.length < 2
            ? Double.POSITIVE_INFINITY
            : gains.getStandardDeviation() / Math.sqrt(model.length));
  }

  /** Returns the loss of each row, as in {@link Evaluator#lossOf}. */
  static double[] lossesOf(ModelDescription description, float[] parameters, DataSet rows) {
    return Evaluator.lossesOf(description.spec(), parameters, rows);
  }

  /** Returns half the width of the gain's two-sided confidence interval, by Student's t. */
  double margin(double confidence) {
    return rows < 2
        ? Double.POSITIVE_INFINITY
        : standardError
            * new TDistribution(rows - 1.0).inverseCumulativeProbability((1 + confidence) / 2);
  }
}
