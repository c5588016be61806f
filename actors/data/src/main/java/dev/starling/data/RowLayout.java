package dev.starling.data;

import java.util.Arrays;

/**
 * The stored form of a dense row. A numeric feature takes one value. A one-hot column takes one
 * value too: the index of the feature that is 1, or −1 if there is none. Immutable.
 *
 * @param starts stored value i stands for the features from {@code starts[i]} to before {@code
 *     starts[i + 1]}; null if each is one feature
 */
public record RowLayout(int features, int[] starts) {
  /** Returns the layout that stores each feature. */
  public static RowLayout plain(int features) {
    return new RowLayout(features, null);
  }

  /** Returns the layout that stores each unscaled categorical column of a table as one value. */
  public static RowLayout compact(DataSchema schema) {
    int features = schema.features();
    int[] starts = new int[features + 1];
    int values = 0;
    for (FeatureColumn column : schema.columns()) {
      boolean isOneHot =
          column.isCategorical() && column.scales().stream().allMatch(Scale.NONE::equals);
      int width = isOneHot ? column.features() : 1;
      for (int covered = 0; covered < column.features(); covered += width) {
        starts[values + 1] = starts[values] + width;
        values++;
      }
    }
    return new RowLayout(features, values == features ? null : Arrays.copyOf(starts, values + 1));
  }

  /** Returns the number of stored values per row. */
  public int values() {
    return starts == null ? features : starts.length - 1;
  }

  public boolean isPlain() {
    return starts == null;
  }

  /** Returns the first feature that a stored value stands for. */
  public int firstFeature(int value) {
    return starts == null ? value : starts[value];
  }

  /** Returns whether a stored value is the index of a feature. */
  public boolean isOneHot(int value) {
    return starts != null && starts[value + 1] - starts[value] > 1;
  }

  /** Returns the position of the stored value that stands for a feature. */
  public int valueOf(int feature) {
    int found = starts == null ? feature : Arrays.binarySearch(starts, feature);
    return found >= 0 ? found : -found - 2;
  }

  /** Writes all features of the row that is stored at {@code offset} to {@code row}. */
  void expand(float[] stored, int offset, float[] row) {
    Arrays.fill(row, 0);
    for (int value = 0; value < values(); value++) {
      float content = stored[offset + value];
      if (!isOneHot(value)) {
        row[firstFeature(value)] = content;
      } else if (content >= 0) {
        row[(int) content] = 1;
      }
    }
  }
}
