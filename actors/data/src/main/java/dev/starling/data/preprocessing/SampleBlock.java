package dev.starling.data.preprocessing;

import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Consecutive samples before imputation and scaling. Any thread may read them.
 *
 * @param targets each sample's zero-based class, or its regression target
 * @param columns computes the values of a column of the schema; throws a {@link DataException} for
 *     the block's first invalid cell
 */
public record SampleBlock(double[] targets, IntFunction<Values> columns) {
  /**
   * A dictionary-encoded column.
   *
   * @param entries numbers or seconds since 1970, with NaN for a missing one; or indices of one-hot
   *     features within the column, with −1 for none
   */
  public record Values(char[] codes, double[] entries) {
    public double get(int row) {
      return entries[codes[row]];
    }
  }

  public int rows() {
    return targets.length;
  }

  public Values column(int index) {
    return columns.apply(index);
  }

  /** Samples that can be passed over repeatedly. */
  public interface Source {
    /**
     * Passes on some samples in their order, on the calling thread.
     *
     * @param isWanted tests the index of each sample once, in ascending order
     */
    void forEachBlock(IntPredicate isWanted, Consumer<SampleBlock> sink);
  }
}
