package dev.starling.data.preprocessing;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.RowLayout;
import dev.starling.data.Scale;
import java.util.Arrays;
import java.util.BitSet;

/** Scales blocks of samples, and stores them row by row in a {@link RowLayout}. Immutable. */
public final class CompactRows {
  /** So many rows stay in the cache while they are filled column by column. */
  private static final int TILE_ROWS = 128;

  private final DataSchema schema;
  private final RowLayout layout;

  /** Receives rows one at a time. */
  public interface Sink {
    /**
     * @param stored has the row from {@code offset} on, with NaN for a missing value
     * @param target not scaled
     * @param weight not normalized; NaN if the rows have no weights
     */
    void accept(float[] stored, int offset, double target, double weight);
  }

  public CompactRows(DataSchema schema) {
    this.schema = schema;
    layout = RowLayout.compact(schema);
  }

  public RowLayout layout() {
    return layout;
  }

  /** Returns the scaled rows, in which a missing value stays NaN. */
  public float[] store(SampleBlock block) {
    float[] stored = new float[Math.multiplyExact(block.rows(), layout.values())];
    float[][] arrays = new float[block.rows()][];
    int[] offsets = new int[arrays.length];
    Arrays.fill(arrays, stored);
    Arrays.setAll(offsets, row -> row * layout.values());
    store(block, arrays, offsets);
    return stored;
  }

  /** Writes each scaled row into its own array, from its offset on, and returns the arrays. */
  public float[][] store(SampleBlock block, float[][] arrays, int[] offsets) {
    float[][] entries = new float[layout.values()][];
    char[][] codes = new char[entries.length][];
    int value = 0;
    for (int index = 0; index < schema.columns().size(); index++) {
      FeatureColumn column = schema.columns().get(index);
      SampleBlock.Values values = block.column(index);
      int count = layout.isOneHot(value) ? 1 : column.features();
      for (int feature = 0; feature < count; feature++, value++) {
        entries[value] = encode(column, values.entries(), feature, value);
        codes[value] = values.codes();
      }
    }
    int width = entries.length;
    float[] tile = new float[Math.min(TILE_ROWS, block.rows()) * width];
    for (int from = 0; from < block.rows(); from += TILE_ROWS) {
      int rows = Math.min(TILE_ROWS, block.rows() - from);
      for (value = 0; value < width; value++) {
        scatter(entries[value], codes[value], from, rows, tile, value, width);
      }
      for (int row = 0; row < rows; row++) {
        System.arraycopy(tile, row * width, arrays[from + row], offsets[from + row], width);
      }
    }
    return arrays;
  }

  private float[] encode(FeatureColumn column, double[] entries, int feature, int value) {
    float[] encoded = new float[entries.length];
    Scale scale = column.scales().get(feature);
    for (int i = 0; i < entries.length; i++) {
      if (layout.isOneHot(value)) {
        encoded[i] = entries[i] < 0 ? -1 : layout.firstFeature(value) + (int) entries[i];
      } else {
        double unscaled = unscaled(column, entries[i], feature);
        encoded[i] = Double.isNaN(unscaled) ? Float.NaN : scale.apply(unscaled);
      }
    }
    return encoded;
  }

  /** Returns one of a column's features for an entry of its {@link SampleBlock.Values}. */
  public static double unscaled(FeatureColumn column, double entry, int feature) {
    if (column.isCategorical()) {
      return entry == feature ? 1 : 0;
    }
    return column.isTime() ? column.time().feature(entry, feature) : entry;
  }

  private static void scatter(
      float[] entries, char[] codes, int from, int rows, float[] tile, int value, int width) {
    for (int row = 0; row < rows; row++) {
      tile[row * width + value] = entries[codes[from + row]];
    }
  }

  /** Returns imputed rows for inference, of which there must be one at least. */
  public DataSet unlabelled(String file, SampleBlock block, long[] lines) {
    float[] stored = store(block);
    BitSet missing = MedianImputer.impute(stored, schema, layout);
    for (int i = 0; i < stored.length; i++) {
      if (!Float.isFinite(stored[i])) {
        int row = i / layout.values();
        int found =
            Arrays.binarySearch(schema.firstFeatures(), layout.firstFeature(i % layout.values()));
        int column = found >= 0 ? found : -found - 2;
        throw outOfRange(
            file, lines[row], schema.columns().get(column), block.column(column).get(row));
      }
    }
    return new DataSet(file, layout, 0, stored, new float[block.rows()]).withMissing(missing);
  }

  public static DataException outOfRange(
      String file, long line, FeatureColumn column, double value) {
    return new DataException(
        "%s: row %d, %s has the value %s, which exceeds the float32 range after scaling"
            .formatted(file, line, column.name(), value));
  }
}
