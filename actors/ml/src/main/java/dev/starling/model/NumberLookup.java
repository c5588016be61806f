package dev.starling.model;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;

/** Embeds a number by interpolating between two entries of its {@link KnotTable}. */
final class NumberLookup implements EmbeddingBlock.Lookup {
  private final int feature;
  private final int width;
  private final int parameters;
  private final float[] knots;
  private final EmbeddingBlock.Place place;
  private final KnotTable knotTable;

  /** The table during the forward pass, and its gradient during the backward pass. */
  private float[] table;

  private boolean isFrozen;

  /** For each row, the lower of its two entries. */
  private final int[] lower;

  /** For each row, the weight of the upper entry; before that, the number itself. */
  private final float[] weights;

  /**
   * @param table scratch memory for the column's entries × {@value KnotTable#STRIDE} values;
   *     columns share it, so that it stays in the cache
   */
  NumberLookup(
      ColumnEmbedding.Numeric column, EmbeddingBlock.Place place, int maxRows, float[] table) {
    feature = column.feature();
    width = column.width();
    knots = column.knots();
    this.place = place;
    knotTable = new KnotTable(column);
    parameters = (int) column.parameters();
    this.table = table;
    lower = new int[maxRows];
    weights = new float[maxRows];
  }

  /** Starts with the linear term alone, so that the model begins as an ordinary MLP. */
  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    Kernels.clear(theta, place.parameter(), parameters);
    theta.set(place.parameter(), 1);
  }

  /** Keeps a table of its own, whose sums would cost a single row more than its look-up. */
  @Override
  public void freeze(ParameterVector theta) {
    table = new float[(knots.length + 1) * KnotTable.STRIDE];
    fillTable(theta);
    isFrozen = true;
  }

  private void fillTable(ParameterVector theta) {
    theta.copyTo(place.parameter(), table, 0, parameters);
    knotTable.fromParameters(table);
  }

  @Override
  public void forward(ParameterVector theta, Batch batch, RandomStream noise, float[] outputs) {
    if (!isFrozen) {
      fillTable(theta);
    }
    batch.copyNumbers(feature, weights);
    findBins(batch.rows());
    weigh(batch.rows());
    interpolate(batch.rows(), outputs);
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

  /** Unrolls the units, because a loop of so few iterations costs more than its body. */
  private void interpolate(int rows, float[] outputs) {
    for (int row = 0, to = place.output(); row < rows; row++, to += place.stride()) {
      int at = lower[row] * KnotTable.STRIDE;
      float weight = weights[row];
      outputs[to] = between(at, weight);
      if (width > 1) {
        outputs[to + 1] = between(at + 1, weight);
      }
      if (width > 2) {
        outputs[to + 2] = between(at + 2, weight);
      }
      if (width > 3) {
        outputs[to + 3] = between(at + 3, weight);
      }
    }
  }

  private float between(int at, float weight) {
    return table[at] + weight * (table[at + KnotTable.STRIDE] - table[at]);
  }

  @Override
  public void backward(
      ParameterVector theta, int rows, float[] derivatives, ParameterVector gradient) {
    Arrays.fill(table, 0, (knots.length + 1) * KnotTable.STRIDE, 0);
    scatter(rows, derivatives);
    knotTable.toParameterGradient(table);
    gradient.copyFrom(place.parameter(), table, 0, parameters);
  }

  private void scatter(int rows, float[] derivatives) {
    for (int row = 0, from = place.output(); row < rows; row++, from += place.stride()) {
      int at = lower[row] * KnotTable.STRIDE;
      float weight = weights[row];
      addBetween(at, weight, derivatives[from]);
      if (width > 1) {
        addBetween(at + 1, weight, derivatives[from + 1]);
      }
      if (width > 2) {
        addBetween(at + 2, weight, derivatives[from + 2]);
      }
      if (width > 3) {
        addBetween(at + 3, weight, derivatives[from + 3]);
      }
    }
  }

  private void addBetween(int at, float weight, float derivative) {
    float ofUpper = weight * derivative;
    table[at] += derivative - ofUpper;
    table[at + KnotTable.STRIDE] += ofUpper;
  }
}
