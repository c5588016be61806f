package dev.starling.federation;

import dev.starling.data.DataSet;
import dev.starling.model.Evaluator;
import dev.starling.saved.ModelDescription;
import java.util.HashMap;
import java.util.Map;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.apache.commons.math3.stat.descriptive.moment.Mean;

/**
 * Compares two models on the same rows. Their losses on one row are strongly correlated, so the
 * mean of the differences is far more certain than either mean. The rows of one person are
 * correlated too, so each person counts once, with the mean of their rows.
 *
 * @param gain the baseline's mean loss minus the model's
 * @param standardError of the gain
 * @param lossPerNat 1 for the log loss; for ½(y − t)², the variance of the errors
 */
record PairedLosses(int persons, double gain, double standardError, double lossPerNat) {
  /** The least likelihood ratio of two models that counts; "decisive" on Jeffreys' scale. */
  private static final double MIN_LIKELIHOOD_RATIO = 100;

  private static final double CONFIDENCE = 0.95;

  /**
   * @param persons by row; equal for the rows of one person
   */
  static PairedLosses of(
      ModelDescription model, float[] theta, float[] baseline, DataSet rows, int[] persons) {
    double[] ofModel = Evaluator.lossesOf(model.spec(), theta, rows);
    double[] ofBaseline = Evaluator.lossesOf(model.spec(), baseline, rows);
    Map<Integer, Mean> byPerson = new HashMap<>();
    Mean variance = new Mean();
    for (int row = 0; row < persons.length; row++) {
      byPerson
          .computeIfAbsent(persons[row], any -> new Mean())
          .increment(ofBaseline[row] - ofModel[row]);
      variance.increment(ofBaseline[row] + ofModel[row]);
    }
    SummaryStatistics gains = new SummaryStatistics();
    byPerson.values().forEach(mean -> gains.addValue(mean.getResult()));
    return new PairedLosses(
        byPerson.size(),
        gains.getMean(),
        gains.getStandardDeviation() / Math.sqrt(byPerson.size()),
        rows.classes() == 0 ? variance.getResult() : 1);
  }

  /**
   * Returns half the width of the gain's two-sided 95 % interval, by Student's t; infinite for
   * fewer than two persons.
   *
   * <p>Few persons can lack the rare events that decide a loss, such as the rare class. Their gains
   * then hardly vary, and favour the model that rules those events out. So the interval also covers
   * every gain that adds up to less than a decisive likelihood ratio.
   */
  double margin() {
    if (persons < 2) {
      return Double.POSITIVE_INFINITY;
    }
    double t = new TDistribution(persons - 1.0).inverseCumulativeProbability((1 + CONFIDENCE) / 2);
    return Math.max(t * standardError, lossPerNat * StrictMath.log(MIN_LIKELIHOOD_RATIO) / persons);
  }
}
