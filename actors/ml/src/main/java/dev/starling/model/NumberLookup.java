package dev.starling.model;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;

/** Embeds a number by interpolating between two entries of its {@link KnotTable}. */
final class NumberLookup implements EmbeddingBlock.Lookup {
  private final int feature;
  private final int width;
  private final float[] knots;
  private final EmbeddingBlock.Place place;
  private final KnotTable knotTable;

  /** The table during the forward pass, and its gradient during the backward pass. */
  private final float[] table;

  /** For each row, the lower of its two entries. */
  private final int[] lower;

  /** For each row, the weight of the upper entry; before that, the number itself. */
  private final float[] weights;

  NumberLookup(ColumnEmbedding.Numeric column, EmbeddingBlock.Place place, int maxRows) {
    feature = column.feature();
    width = column.width();
    knots = column.knots();
    this.place = place;
    knotTable = new KnotTable(column);
    table = new float[column.entries() * width];
    lower = new int[maxRows];
    weights = new float[maxRows];
  }

  /** Starts with the linear term alone, so that the model begins as an ordinary MLP. */
  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    Kernels.clear(theta, place.parameter(), table.length);
    theta.set(place.parameter(), 1);
  }

  @Override
  public void forward(ParameterVector theta, Batch batch, RandomStream noise, float[] outputs) {
    theta.copyTo(place.parameter(), table, 0, table.length);
    knotTable.fromParameters(table);
    batch.copyNumbers(feature, weights);
    findBins(batch.rows());
    weigh(batch.rows());
    for (int unit = 0; unit < width; unit++) {
      interpolate(unit, batch.rows(), outputs);
    }
  }

  /**
   * Runs the binary searches of all rows in step and without branches, which would be mispredicted
   * every other time.
   */
  private void findBins(int rows) {
    Arrays.fill(lower, 0, rows, 0);
    for (int bins = knots.length - 1; bins > 1; bins -= bins / 2) {
      int half = bins / 2;
      for (int row = 0; row < rows; row++) {
        int isAbove = Float.floatToRawIntBits(knots[lower[row] + half] - weights[row]) >> 31;
        lower[row] += half & isAbove;
      }
    }
  }

  private void weigh(int rows) {
    for (int row = 0; row < rows; row++) {
      if (Float.isNaN(weights[row])) {
        // The entry of a missing value follows that of the last knot.
        lower[row] = knots.length - 1;
        weights[row] = 1;
      } else {
        float left = knots[lower[row]];
        float weight = (weights[row] - left) / (knots[lower[row] + 1] - left);
        weights[row] = weight < 0 ? 0 : weight > 1 ? 1 : weight;
      }
    }
  }

  private void interpolate(int unit, int rows, float[] outputs) {
    for (int row = 0, to = place.output() + unit; row < rows; row++, to += place.stride()) {
      int at = lower[row] * width + unit;
      outputs[to] = table[at] + weights[row] * (table[at + width] - table[at]);
    }
  }

  @Override
  public void backward(
      ParameterVector theta, int rows, float[] derivatives, ParameterVector gradient) {
    Arrays.fill(table, 0);
    for (int unit = 0; unit < width; unit++) {
      scatter(unit, rows, derivatives);
    }
    knotTable.toParameterGradient(table);
    gradient.copyFrom(place.parameter(), table, 0, table.length);
  }

  private void scatter(int unit, int rows, float[] derivatives) {
    for (int row = 0, from = place.output() + unit; row < rows; row++, from += place.stride()) {
      int at = lower[row] * width + unit;
      float ofUpper = weights[row] * derivatives[from];
      table[at] += derivatives[from] - ofUpper;
      table[at + width] += ofUpper;
    }
  }
}
