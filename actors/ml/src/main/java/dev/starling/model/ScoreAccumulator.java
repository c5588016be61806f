package dev.starling.model;

import dev.starling.data.DataSet;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Accumulates all scores of a model's predictions, batch by batch, with each row counted by a
 * weight as with scikit-learn's {@code sample_weight}. The rules for one row are those of {@link
 * Evaluator}. A score that is undefined is NaN. Used by one thread.
 */
public final class ScoreAccumulator {
  /** Counts each row once. */
  public static final IntToDoubleFunction UNWEIGHTED = row -> 1;

  private final int width;
  private final boolean classifies;
  private int rows;
  private double weightSum;
  private double lossSum;
  private List<MetricValue> metrics = List.of();

  /** By class: the weight of its rows, of the correct ones among them, and of its predictions. */
  private final double[] support;

  private final double[] correct;
  private final double[] predicted;

  /** The weighted mean of a numeric target, and the sum of the squared deviations from it. */
  private double targetMean;

  private double targetSquares;

  /** The rows that {@link #roc} ranks. */
  private final float[] keptOutputs;

  private final int[] keptLabels;
  private final float[] keptWeights;

  /**
   * @param width the number of outputs per row; a classifier's single output is the probability of
   *     class 1
   * @param rankedRows the number of rows that will be added, if {@link #roc} is needed; else 0
   */
  public ScoreAccumulator(int width, boolean classifies, int rankedRows) {
    this.width = width;
    this.classifies = classifies;
    support = new double[Math.max(2, width)];
    correct = new double[support.length];
    predicted = new double[support.length];
    keptOutputs = new float[Math.multiplyExact(rankedRows, width)];
    keptLabels = new int[rankedRows];
    keptWeights = new float[rankedRows];
  }

  /**
   * Adds the predictions for {@code count} rows of {@code data}, from its row {@code first} on.
   *
   * @param weights the weight of a row of {@code data}
   */
  public void add(
      float[] outputs, DataSet data, int first, int count, IntToDoubleFunction weights) {
    add(outputs, row -> data.target(first + row), first, count, weights);
  }

  /** Like the above, with the target of each row of {@code outputs}. */
  public void add(
      float[] outputs,
      IntToDoubleFunction targets,
      int first,
      int count,
      IntToDoubleFunction weights) {
    // A sum per batch rounds less than one long sum.
    double earlierLoss = lossSum;
    lossSum = 0;
    for (int row = 0; row < count; row++) {
      add(outputs, row, (float) targets.applyAsDouble(row), weights.applyAsDouble(first + row));
    }
    lossSum += earlierLoss;
  }

  /** Adds the prediction in one row of {@code outputs}, unless NaN marks it as unlabelled. */
  public void add(float[] outputs, int row, float target, double weight) {
    if (Float.isNaN(target)) {
      return;
    }
    lossSum += weight * Evaluator.lossOf(outputs, row, width, classifies, target);
    weightSum += weight;
    if (classifies) {
      addClass(outputs, row, Evaluator.labelOf(target, width), weight);
    } else if (weight > 0) {
      // Welford's update, which gives exactly 0 for a constant target.
      double deviation = target - targetMean;
      targetMean += weight / weightSum * deviation;
      targetSquares += weight * deviation * (target - targetMean);
    }
    rows++;
  }

  /** Adds rows of a custom task, of which only the loss is known. */
  public void addLosses(float[] losses, int count) {
    for (int row = 0; row < count; row++) {
      lossSum += losses[row];
    }
    weightSum += count;
    rows += count;
  }

  private void addClass(float[] outputs, int row, int label, double weight) {
    int answer = Evaluator.predictedClass(outputs, row, width);
    support[label] += weight;
    correct[label] += answer == label ? weight : 0;
    if (answer >= 0) {
      predicted[answer] += weight;
    }
    if (rows < keptLabels.length) {
      System.arraycopy(outputs, row * width, keptOutputs, rows * width, width);
      keptLabels[rows] = label;
      keptWeights[rows] = (float) weight;
    }
  }

  /** Returns the mean loss, the accuracy and the model's own metrics. */
  public Evaluation evaluation() {
    double accuracy = classifies ? Arrays.stream(correct).sum() / weightSum : Double.NaN;
    return new Evaluation(lossSum / weightSum, accuracy, rows, metrics);
  }

  void setMetrics(List<MetricValue> values) {
    metrics = values;
  }

  /** Returns the loss of always predicting the class shares, or the mean, of the added rows. */
  public double lossOfConstant() {
    if (!classifies) {
      return targetSquares / weightSum / 2;
    }
    return Arrays.stream(support)
        .map(weight -> weight / weightSum)
        .filter(share -> share != 0)
        .map(share -> share * StrictMath.log(1 / share))
        .sum();
  }

  public boolean classifies() {
    return classifies;
  }

  /** Returns the last output of each ranked row of a class: of two, the probability of class 1. */
  public double[] lastOutputs(int label) {
    return IntStream.range(0, keptLabels.length)
        .filter(row -> keptLabels[row] == label)
        .mapToDouble(row -> keptOutputs[(row + 1) * width - 1])
        .toArray();
  }

  /** Returns the total weight of the rows of a class. */
  public double support(int label) {
    return support[label];
  }

  public double recall(int label) {
    return correct[label] / support[label];
  }

  public double precision(int label) {
    return correct[label] / predicted[label];
  }

  public double f1(int label) {
    return 2 * correct[label] / (support[label] + predicted[label]);
  }

  /** Returns the curve of a class against the rest; its areas are NaN if no rows were ranked. */
  public RocCurve roc(int label) {
    // −p ranks as 1 − p does, without rounding small probabilities into ties.
    IntToDoubleFunction score =
        width > 1
            ? row -> keptOutputs[row * width + label]
            : row -> label == 1 ? keptOutputs[row] : -keptOutputs[row];
    return RocCurve.of(
        keptLabels.length, score, row -> keptLabels[row] == label, row -> keptWeights[row]);
  }
}
