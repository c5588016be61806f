package dev.starling.data;

import java.util.BitSet;

/**
 * The rows of a data source that became the training set, which has them in the source's order.
 *
 * @param count the rows of the source, without those of a separate validation or test set
 * @param training the training rows, numbered from 0; must not be modified
 */
public record SourceRows(int count, BitSet training) {
  /** Returns the rows of a source of which all are samples; see the other factory. */
  public static SourceRows of(byte[] setOfSample) {
    return of(setOfSample, new BitSet());
  }

  /**
   * Returns the rows of a source that was split.
   *
   * @param setOfSample 0 for each training sample
   * @param dropped the rows that are no samples, such as those without a target
   */
  public static SourceRows of(byte[] setOfSample, BitSet dropped) {
    BitSet training = new BitSet();
    int row = -1;
    for (byte set : setOfSample) {
      row = dropped.nextClearBit(row + 1);
      training.set(row, set == 0);
    }
    return new SourceRows(setOfSample.length + dropped.cardinality(), training);
  }
}
