package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.HeapFullException;
import dev.starling.data.RowLayout;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.preprocessing.MedianImputer;
import java.util.Arrays;
import java.util.BitSet;

/** Collects the rows of a table under a fitted schema, in one pass. Used by one thread. */
public final class DataSetBuilder implements CompactRows.Sink {
  private final String name;
  private final DataSchema schema;
  private final RowLayout layout;

  private float[] stored = {};
  private float[] targets = {};

  /** Empty unless the rows have weights. */
  private double[] weights = {};

  private int size;

  /**
   * @param expectedRows the mean of a binomial count; room for five standard deviations more is
   *     reserved
   */
  public DataSetBuilder(String name, DataSchema schema, double expectedRows) {
    this.name = name;
    this.schema = schema;
    layout = RowLayout.compact(schema);

    reserve((long) (expectedRows + 5 * Math.sqrt(expectedRows)));
  }

  private void reserve(long rows) {
    if (rows * layout.values() > Integer.MAX_VALUE - 8) {
      throw DataException.shared(
          name, "one set of rows would exceed 2^31 values; use more learners or fewer rows");
    }
    try {
      stored = Arrays.copyOf(stored, (int) rows * layout.values());
      targets = Arrays.copyOf(targets, (int) rows);
    } catch (OutOfMemoryError full) {
      throw HeapFullException.of(name, rows * (layout.values() + 1) * Float.BYTES, full);
    }
  }

  @Override
  public void accept(float[] rows, int offset, double target, double weight) {
    if (size == targets.length) {
      reserve(size + size / 2L + 1);
    }
    System.arraycopy(rows, offset, stored, size * layout.values(), layout.values());
    if (!Double.isNaN(weight)) {
      weights = size < weights.length ? weights : Arrays.copyOf(weights, targets.length);
      weights[size] = weight;
    }
    targets[size++] = schema.target().scale().apply(target);
  }

  public int size() {
    return size;
  }

  /** Starts anew in the same memory, which invalidates the data set that was built from it. */
  public void clear() {
    size = 0;
  }

  /** Returns the rows with weights of mean 1, or without weights if all are 0. */
  public DataSet build() {
    return build(SampleWeights.mean(weights, Math.min(size, weights.length)));
  }

  /**
   * Imputes the missing values, and returns the rows without copying them.
   *
   * @param meanWeight divides the weights; 0 for no weights
   */
  public DataSet build(double meanWeight) {
    BitSet missing = MedianImputer.impute(stored, schema, layout);
    return new DataSet(
            name, layout, schema.target().classes().size(), stored, Arrays.copyOf(targets, size))
        .withMissing(missing)
        .withWeights(meanWeight == 0 ? null : SampleWeights.divided(weights, size, meanWeight));
  }
}
