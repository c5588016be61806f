package dev.starling.federation;

import dev.starling.data.DataSet;
import dev.starling.model.Evaluation;
import dev.starling.model.Evaluator;
import dev.starling.model.ScoreAccumulator;
import dev.starling.saved.ModelDescription;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The scores of a model on test rows. A score that does not apply, or is withheld, is NaN.
 *
 * @param loss mean loss, as in {@link Evaluation}
 * @param rmse root mean squared error, in the unit of the target
 */
public record TestScore(
    int rows, double loss, double accuracy, double rocAuc, double rmse, ScoreHistogram histogram) {

  public static final TestScore NONE =
      new TestScore(0, Double.NaN, Double.NaN, Double.NaN, Double.NaN, ScoreHistogram.NONE);

  /** With so many bins per class, the error of a histogram's AUC is mostly noise. */
  private static final double MIN_BINS = 3;

  private static final double MAX_AUC_ERROR = 0.005;

  /** Evaluates θ on {@code test}. */
  public static TestScore of(ModelDescription description, float[] parameters, DataSet test) {
    boolean isBinary = test.classes() == 2;
    ScoreAccumulator scores =
        Evaluator.score(
            description.spec(), parameters, test, ScoreAccumulator.UNWEIGHTED, isBinary);
    Evaluation mean = scores.evaluation();
    return new TestScore(
        test.size(),
        mean.loss(),
        mean.accuracy(),
        scores.roc(1).rocAuc(),
        scores.classifies()
            ? Double.NaN
            : description.data().target().scale().deviation() * Math.sqrt(2 * mean.loss()),
        isBinary
            ? ScoreHistogram.of(scores.lastOutputs(0), scores.lastOutputs(1))
            : ScoreHistogram.NONE);
  }

  /**
   * Returns the part that may leave a site: nothing of fewer than {@code minCount} rows, and no AUC
   * or histogram if a class has fewer.
   */
  TestScore ofAtLeast(int minCount) {
    if (rows < minCount) {
      return NONE;
    }
    return histogram.rarerClassRows() >= minCount
        ? new TestScore(rows, loss, accuracy, rocAuc, rmse, histogram.grouped(minCount))
        : new TestScore(rows, loss, accuracy, Double.NaN, rmse, ScoreHistogram.NONE);
  }

  /**
   * Returns the scores over the rows of all {@code parts}. The AUC covers their histograms, and is
   * withheld if those would bias it.
   */
  public static TestScore pooled(List<TestScore> parts) {
    ScoreHistogram histogram =
        isAucBiased(parts)
            ? ScoreHistogram.NONE
            : parts.stream()
                .map(TestScore::histogram)
                .reduce(ScoreHistogram.NONE, ScoreHistogram::plus);
    return new TestScore(
        parts.stream().mapToInt(TestScore::rows).sum(),
        mean(parts, TestScore::loss),
        mean(parts, TestScore::accuracy),
        histogram.rocAuc(),
        Math.sqrt(mean(parts, part -> part.rmse * part.rmse)),
        histogram);
  }

  /**
   * A class that fills few bins has lost its spread, which raises the AUC: by about 0.07 with one
   * bin, and 0.02 with two. Each site's exact AUC shows whether that has happened. The sites count
   * by their rows of the rarer class.
   */
  private static boolean isAucBiased(List<TestScore> parts) {
    double rows = 0;
    double error = 0;
    double coarseness = 0;
    for (TestScore part : parts) {
      int rarer = part.histogram.rarerClassRows();
      if (rarer > 0) {
        double bins = part.histogram.leastFilledBins();
        rows += rarer;
        error += rarer * (part.histogram.rocAuc() - part.rocAuc);
        coarseness += rarer / (bins * bins);
      }
    }
    return coarseness > rows / (MIN_BINS * MIN_BINS) && Math.abs(error) > MAX_AUC_ERROR * rows;
  }

  private static double mean(List<TestScore> parts, ToDoubleFunction<TestScore> score) {
    double sum = 0;
    double rows = 0;
    for (TestScore part : parts) {
      if (part.rows > 0) {
        sum += part.rows * score.applyAsDouble(part);
        rows += part.rows;
      }
    }
    return sum / rows;
  }
}
