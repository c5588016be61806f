package dev.starling.ops.results;

import dev.starling.data.DataSet;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.RocCurve;
import dev.starling.run.shard.TestPredictions;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A model's outputs for some rows, with their targets. Takes ownership of the arrays.
 *
 * @param targets a class index, or a standardised number, per row
 * @param outputs row-major, as from {@link Model#predict}: a probability per class, the probability
 *     of class 1 alone, or a standardised number
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record RowPredictions(float[] targets, float[] outputs) {
  private static final int MAX_OUTPUTS = 5_000_000;

  public RowPredictions {
    if (targets.length == 0 || outputs.length == 0 || outputs.length % targets.length != 0) {
      throw new IllegalArgumentException(
          "%d outputs do not fit %d rows".formatted(outputs.length, targets.length));
    }
  }

  /** Predicts all rows, or evenly spaced ones if there would be over five million outputs. */
  public static RowPredictions of(ModelSpec kind, float[] theta, DataSet samples) {
    int[] rows = new int[Math.min(samples.size(), MAX_OUTPUTS / Math.max(1, samples.classes()))];
    Arrays.setAll(rows, row -> (int) ((long) row * samples.size() / rows.length));
    DataSet shown = rows.length == samples.size() ? samples : samples.subset(rows);
    float[] targets = new float[shown.size()];
    return new RowPredictions(targets, Evaluator.outputsOf(kind, theta, shown, targets));
  }

  /** Returns the predictions that the nodes made for a sharded table. */
  static RowPredictions of(TestPredictions collected) {
    return new RowPredictions(targetsOf(collected.rows()), collected.rows().featureArray());
  }

  private static float[] targetsOf(DataSet rows) {
    float[] targets = new float[rows.size()];
    for (int row = 0; row < targets.length; row++) {
      targets[row] = rows.target(row);
    }
    return targets;
  }

  /** Returns the ROC curve of a class against the rest. */
  public RocCurve roc(int label) {
    return RocCurve.of(
        rows(), row -> probability(row, label), row -> label(row) == label, row -> 1);
  }

  public int rows() {
    return targets.length;
  }

  /** Returns the true class of a row. */
  public int label(int row) {
    return (int) targets[row];
  }

  /** Returns the predicted class of a row, by the rule of the scores; -1 if an output is NaN. */
  public int predictedClass(int row) {
    return Evaluator.predictedClass(outputs, row, width());
  }

  public float probability(int row, int label) {
    if (width() == 1) {
      return label == 1 ? outputs[row] : 1 - outputs[row];
    }
    return outputs[row * width() + label];
  }

  /** Returns false if any output is NaN or infinite. */
  public boolean isFinite() {
    return IntStream.range(0, outputs.length).allMatch(i -> Float.isFinite(outputs[i]));
  }

  private int width() {
    return outputs.length / targets.length;
  }
}
