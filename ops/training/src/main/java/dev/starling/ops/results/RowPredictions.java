package dev.starling.ops.results;

import dev.starling.data.DataSet;
import dev.starling.model.Batch;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.params.ParameterVector;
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
  private static final int BATCH_ROWS = 256;

  public RowPredictions {
    if (targets.length == 0 || outputs.length == 0 || outputs.length % targets.length != 0) {
      throw new IllegalArgumentException(
          "%d outputs do not fit %d rows".formatted(outputs.length, targets.length));
    }
  }

  /** Predicts all rows, or evenly spaced ones if there would be over five million outputs. */
  public static RowPredictions of(ModelSpec kind, float[] theta, DataSet samples) {
    try (Model model = kind.create(samples.features(), samples.classes(), BATCH_ROWS);
        ParameterVector values = ParameterVector.allocate(theta.length);
        Batch batch = Batch.allocate(BATCH_ROWS, samples.features())) {
      values.copyFrom(theta);
      int width = model.outputs();
      int[] rows = new int[Math.min(samples.size(), MAX_OUTPUTS / width)];
      Arrays.setAll(rows, row -> (int) ((long) row * samples.size() / rows.length));
      float[] targets = new float[rows.length];
      float[] outputs = new float[rows.length * width];
      float[] ofBatch = new float[BATCH_ROWS * width];
      for (int first = 0; first < rows.length; first += BATCH_ROWS) {
        batch.clear();
        batch.add(samples, rows, first, Math.min(BATCH_ROWS, rows.length - first));
        model.predict(values, batch, ofBatch);
        System.arraycopy(ofBatch, 0, outputs, first * width, batch.rows() * width);
        for (int row = 0; row < batch.rows(); row++) {
          targets[first + row] = batch.target(row);
        }
      }
      return new RowPredictions(targets, outputs);
    }
  }

  /** Returns the predictions that the nodes made for a sharded table. */
  static RowPredictions of(TestPredictions collected) {
    float[] targets = new float[collected.rows().size()];
    for (int row = 0; row < targets.length; row++) {
      targets[row] = collected.rows().target(row);
    }
    return new RowPredictions(targets, collected.rows().featureArray());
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
