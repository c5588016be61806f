package dev.starling.federation;

import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.model.Batch;
import dev.starling.model.Evaluation;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.RankingScore;
import dev.starling.params.ParameterVector;
import dev.starling.saved.ModelDescription;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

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

  private static final int BATCH_ROWS = 256;

  /** Evaluates θ on {@code test}. */
  public static TestScore of(ModelDescription description, float[] parameters, DataSet test) {
    try (Model model = description.create(BATCH_ROWS);
        ParameterVector theta = ParameterVector.allocate(parameters.length);
        Batch batch = Batch.allocate(BATCH_ROWS, test.features())) {
      theta.copyFrom(parameters);
      Evaluation evaluation = Evaluator.evaluate(model, theta, test, batch);
      double[] outputs = lastOutputs(model, theta, test, batch);
      boolean isBinary = test.classes() == 2;
      double[] negatives = ofClass(outputs, test, 0);
      double[] positives = ofClass(outputs, test, 1);
      return new TestScore(
          test.size(),
          evaluation.loss(),
          evaluation.accuracy(),
          isBinary ? RankingScore.of(positives, negatives).rocAuc() : Double.NaN,
          model.classifies()
              ? Double.NaN
              : rmse(outputs, test, description.data().target().scale()),
          isBinary ? ScoreHistogram.of(negatives, positives) : ScoreHistogram.NONE);
    }
  }

  /** Returns each row's last output: the probability of class 1, or the predicted number. */
  private static double[] lastOutputs(
      Model model, ParameterVector theta, DataSet test, Batch batch) {
    float[] outputs = new float[batch.capacity() * model.outputs()];
    double[] last = new double[test.size()];
    for (int first = 0; first < test.size(); first += batch.rows()) {
      batch.clear();
      batch.addRange(test, first, Math.min(batch.capacity(), test.size() - first));
      model.predict(theta, batch, outputs);
      for (int row = 0; row < batch.rows(); row++) {
        last[first + row] = outputs[(row + 1) * model.outputs() - 1];
      }
    }
    return last;
  }

  private static double[] ofClass(double[] outputs, DataSet test, int label) {
    return IntStream.range(0, test.size())
        .filter(row -> (int) test.target(row) == label)
        .mapToDouble(row -> outputs[row])
        .toArray();
  }

  private static double rmse(double[] outputs, DataSet test, Scale scale) {
    double squares = 0;
    for (int row = 0; row < test.size(); row++) {
      double error = scale.undo(outputs[row]) - scale.undo(test.target(row));
      squares += error * error;
    }
    return Math.sqrt(squares / test.size());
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

  /** Returns the scores over the rows of all {@code parts}; the AUC covers their histograms. */
  public static TestScore pooled(List<TestScore> parts) {
    ScoreHistogram histogram =
        parts.stream().map(TestScore::histogram).reduce(ScoreHistogram.NONE, ScoreHistogram::plus);
    return new TestScore(
        parts.stream().mapToInt(TestScore::rows).sum(),
        mean(parts, TestScore::loss),
        mean(parts, TestScore::accuracy),
        histogram.rocAuc(),
        Math.sqrt(mean(parts, part -> part.rmse * part.rmse)),
        histogram);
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
