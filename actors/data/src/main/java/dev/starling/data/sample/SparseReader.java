package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.HeapFullException;
import dev.starling.data.NumberedColumns;
import dev.starling.data.Scale;
import dev.starling.data.SparseRows;
import dev.starling.data.Target;
import dev.starling.data.preprocessing.Moments;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The passes of {@link SampleReader} for sparse files. Time and memory grow with the number of
 * non-zero values, not with rows × features. Used by one thread.
 *
 * @param partOf index of each sample's split
 */
record SparseReader(String name, SparseSamples samples, byte[] partOf) {
  private static final int MAX_ENTRIES = Integer.MAX_VALUE - 8;
  private static final double SMALLEST_KEPT = 1e-3;

  /**
   * Returns {@code plain} with a standardized regression target, and with a scaling that keeps
   * zeros: a feature is divided by its largest magnitude, as by scikit-learn's {@code
   * MaxAbsScaler}. Unlike there, a feature whose largest magnitude is between {@value
   * #SMALLEST_KEPT} and 1 is left as it is, because dividing would undo TF-IDF weights and row
   * normalization. So is a feature that never occurs, since it may occur in another node's data.
   *
   * @param plain a schema of {@link NumberedColumns}
   * @param isFitted selects the splits on which the scales are fitted
   */
  DataSchema measured(DataSchema plain, IntPredicate isFitted) {
    double[] largest = new double[plain.features()];
    Moments ofTargets = new Moments();
    int[] row = {0};
    samples.forEachSparse((features, values, count, target) -> {
      if (isFitted.test(partOf[row[0]++])) {
        for (int i = 0; i < count; i++) {
          largest[features[i]] = Math.max(largest[features[i]], Math.abs(values[i]));
        }
        ofTargets.add(target);
      }
    });
    Arrays.setAll(
        largest,
        i -> largest[i] == 0 || (largest[i] >= SMALLEST_KEPT && largest[i] <= 1) ? 1 : largest[i]);
    Target target = plain.target();
    return new DataSchema(
        ((NumberedColumns) plain.columns()).dividedBy(largest),
        target.isNumber() ? Target.ofNumber(target.name(), ofTargets.scale()) : target);
  }

  /**
   * Returns the scaled features of each split.
   *
   * @param schema its scales must map 0 to 0
   * @param sizes number of samples in each split
   * @param targets receives an array of scaled targets for each split
   */
  SparseRows[] read(DataSchema schema, int[] sizes, float[][] targets) {
    int[][] starts = new int[sizes.length][];
    int[][] columns = new int[sizes.length][];
    float[][] scaled = new float[sizes.length][];
    long[] entries = entries(sizes.length);
    try {
      for (int part = 0; part < sizes.length; part++) {
        starts[part] = new int[sizes[part] + 1];
        columns[part] = new int[(int) entries[part]];
        scaled[part] = new float[(int) entries[part]];
        targets[part] = new float[sizes[part]];
      }
    } catch (OutOfMemoryError full) {
      long bytes = (Arrays.stream(entries).sum() + partOf.length) * (Integer.BYTES + Float.BYTES);
      throw HeapFullException.of(name, bytes, full);
    }
    List<Scale> scales = schema.scales();
    int[] next = new int[sizes.length];
    int[] row = {0};
    samples.forEachSparse((features, values, count, target) -> {
      int part = partOf[row[0]++];
      int at = next[part]++;
      int start = starts[part][at];
      System.arraycopy(features, 0, columns[part], start, count);
      for (int i = 0; i < count; i++) {
        scaled[part][start + i] = scales.get(features[i]).apply(values[i]);
      }
      starts[part][at + 1] = start + count;
      targets[part][at] = schema.target().scale().apply(target);
    });
    SparseRows[] parts = new SparseRows[sizes.length];
    Arrays.setAll(parts, i -> new SparseRows(scales.size(), starts[i], columns[i], scaled[i]));
    return parts;
  }

  private long[] entries(int parts) {
    long[] entries = new long[parts];
    for (int row = 0; row < partOf.length; row++) {
      entries[partOf[row]] += samples.entries(row);
    }
    if (Arrays.stream(entries).anyMatch(count -> count > MAX_ENTRIES)) {
      throw new DataException(
          "%s has %,d non-zero values; the training, validation or test set would exceed 2^31"
              .formatted(name, Arrays.stream(entries).sum()));
    }
    return entries;
  }
}
