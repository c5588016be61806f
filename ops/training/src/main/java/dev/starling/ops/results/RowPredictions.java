package dev.starling.ops.results;

import dev.starling.data.DataSet;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.RocCurve;
import dev.starling.run.shard.TestPredictions;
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
  public RowPredictions {
    if (targets.length == 0 || outputs.length == 0 || outputs.length % targets.length != 0) {
      throw new IllegalArgumentException(
          "%d outputs do not fit %d rows".formatted(outputs.length, targets.length));
    }
  }

  /** Predicts all rows, or evenly spaced ones if there would be over five million values. */
  public static RowPredictions of(ModelSpec kind, float[] theta, DataSet samples) {
    return of(TestPredictions.of(kind, theta, samples));
  }

  static RowPredictions of(TestPredictions made) {
    return new RowPredictions(made.targets(), made.outputs());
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
