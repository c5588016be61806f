package dev.starling.data;

import java.util.BitSet;

/**
 * The rows of a data source that became the training set, which has them in the source's order.
 *
 * @param count the rows of the source, without those of a separate validation or test set
 * @param training the training rows, numbered from 0; must not be modified, like the other two
 * @param validation the rows that are the validation set; none if that has a source of its own
 * @param test likewise
 */
public record SourceRows(int count, BitSet training, BitSet validation, BitSet test) {
  /** Returns the rows of a source of which all are samples; see the other factory. */
  public static SourceRows of(byte[] setOfSample) {
    return of(setOfSample, new BitSet());
  }

  /**
   * Returns the rows of a source that was split.
   *
   * @param setOfSample 0 for each training sample, 1 for validation and 2 for testing
   * @param dropped the rows that are no samples, such as those without a target
   */
  public static SourceRows of(byte[] setOfSample, BitSet dropped) {
    BitSet[] sets = {new BitSet(), new BitSet(), new BitSet()};
    int row = -1;
    for (byte set : setOfSample) {
      row = dropped.nextClearBit(row + 1);
      if (set >= 0 && set < sets.length) {
        sets[set].set(row);
      }
    }
    return new SourceRows(setOfSample.length + dropped.cardinality(), sets[0], sets[1], sets[2]);
  }
}
