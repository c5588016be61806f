package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.params.ParameterVector;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures how well scores rank positive samples above negative ones, as scikit-learn's {@code
 * roc_auc_score} and {@code average_precision_score} do. Both are NaN unless there are positive and
 * negative samples and all scores are numbers.
 *
 * @param rocAuc area under the ROC curve; a tie counts half
 * @param prAuc area under the precision-recall curve, as average precision
 */
public record RankingScore(double rocAuc, double prAuc) {

  /** Returns the areas for the scores of the positive and the negative samples, in any order. */
  public static RankingScore of(double[] ofPositives, double[] ofNegatives) {
    double[] positives = Arrays.stream(ofPositives).sorted().toArray();
    double[] negatives = Arrays.stream(ofNegatives).sorted().toArray();
    if (!isUsable(positives) || !isUsable(negatives)) {
      return new RankingScore(Double.NaN, Double.NaN);
    }
    double orderedPairs = 0;
    double precisions = 0;
    int below = 0;
    int atMost = 0;
    int first = 0;
    for (int i = 0; i < positives.length; i++) {
      first = positives[i] > positives[first] ? i : first;
      while (below < negatives.length && negatives[below] < positives[i]) {
        below++;
      }
      while (atMost < negatives.length && negatives[atMost] <= positives[i]) {
        atMost++;
      }
      orderedPairs += (below + atMost) / 2.0;
      double truePositives = positives.length - first;
      precisions += truePositives / (truePositives + negatives.length - below);
    }
    return new RankingScore(
        orderedPairs / positives.length / negatives.length, precisions / positives.length);
  }

  /**
   * Scores one class against the rest, with each sample counted by its weight.
   *
   * @param outputs the predictions for all samples, row by row
   */
  public static RankingScore weighted(float[] outputs, DataSet data, int label) {
    int width = outputs.length / data.size();
    double[] scores = new double[data.size()];
    Arrays.setAll(scores, row -> scoreOf(outputs, width, row, label));
    double[] sorted = Arrays.stream(scores).sorted().toArray();
    if (!isUsable(sorted)) {
      return new RankingScore(Double.NaN, Double.NaN);
    }
    // The search finds one place for all samples with the same score.
    double[] positives = new double[sorted.length];
    double[] negatives = new double[sorted.length];
    for (int row = 0; row < scores.length; row++) {
      double[] sums = data.target(row) == label ? positives : negatives;
      sums[Arrays.binarySearch(sorted, scores[row])] += data.weight(row);
    }
    double truePositives = 0;
    double falsePositives = 0;
    double orderedPairs = 0;
    double precisions = 0;
    for (int place = sorted.length - 1; place >= 0; place--) {
      orderedPairs += negatives[place] * (truePositives + positives[place] / 2);
      truePositives += positives[place];
      falsePositives += negatives[place];
      if (positives[place] > 0) {
        precisions += positives[place] * truePositives / (truePositives + falsePositives);
      }
    }
    return new RankingScore(
        orderedPairs / truePositives / falsePositives,
        falsePositives == 0 ? Double.NaN : precisions / truePositives);
  }

  private static double scoreOf(float[] all, int width, int row, int label) {
    return width > 1 ? all[row * width + label] : label == 1 ? all[row] : -all[row];
  }

  /** NaN sorts last. */
  private static boolean isUsable(double[] sorted) {
    return sorted.length > 0 && !Double.isNaN(sorted[sorted.length - 1]);
  }

  /**
   * Scores each class of a classifier against the rest.
   *
   * @param batch scratch space, overwritten
   * @return the scores, indexed by class
   */
  public static List<RankingScore> ofClasses(
      Model model, ParameterVector theta, DataSet data, Batch batch, int classes) {
    int width = model.outputs();
    float[] all = new float[Math.multiplyExact(data.size(), width)];
    float[] outputs = new float[Math.multiplyExact(batch.capacity(), width)];
    for (int first = 0; first < data.size(); first += batch.rows()) {
      batch.clear();
      batch.addRange(data, first, Math.min(batch.capacity(), data.size() - first));
      model.predict(theta, batch, outputs);
      System.arraycopy(outputs, 0, all, first * width, batch.rows() * width);
    }
    return ofClasses(all, data, classes);
  }

  /**
   * Scores each class against the rest, indexed by class.
   *
   * @param all the predictions for all samples, row by row
   */
  public static List<RankingScore> ofClasses(float[] all, DataSet data, int classes) {
    int width = all.length / data.size();
    return IntStream.range(0, classes)
        .mapToObj(
            label ->
                of(scores(all, width, data, label, true), scores(all, width, data, label, false)))
        .toList();
  }

  private static double[] scores(float[] all, int width, DataSet data, int label, boolean ofClass) {
    return IntStream.range(0, data.size())
        .filter(row -> (data.target(row) == label) == ofClass)
        .mapToDouble(row -> scoreOf(all, width, row, label))
        .toArray();
  }
}
