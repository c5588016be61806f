package dev.starling.data.sample;

import dev.starling.random.RandomStream;

/**
 * Assigns a row to a set and to a learner by a hash of its position, so that machines agree without
 * reading the other rows. The sets have the shares of {@link HoldOut} in expectation.
 *
 * @param sampleShare the share of all rows that is drawn as the sample of the training set, and of
 *     the test set
 * @param validationShare the same for the validation set
 */
public record RowLottery(long seed, double sampleShare, double validationShare) {
  /** The training, validation and test set, numbered as in {@link StratifiedHoldOut}. */
  public static final int SETS = 3;

  private static final double[] STARTS = {
    0, 1 - HoldOut.VALIDATION_SHARE - HoldOut.TEST_SHARE, 1 - HoldOut.TEST_SHARE
  };

  public static double shareOf(int set) {
    return (set + 1 < SETS ? STARTS[set + 1] : 1) - STARTS[set];
  }

  public byte setOf(long line) {
    return setOfDraw(draw(line));
  }

  private static byte setOfDraw(double draw) {
    if (draw < STARTS[StratifiedHoldOut.VALIDATION]) {
      return StratifiedHoldOut.TRAIN;
    }
    return draw < STARTS[StratifiedHoldOut.TEST]
        ? StratifiedHoldOut.VALIDATION
        : StratifiedHoldOut.TEST;
  }

  public boolean isSampled(long line) {
    double draw = draw(line);
    byte set = setOfDraw(draw);
    return draw - STARTS[set]
        < (set == StratifiedHoldOut.VALIDATION ? validationShare : sampleShare);
  }

  /** Returns the learner that trains on a row; −1 for a held-out row. */
  public int learnerOf(long line, int learners) {
    return setOf(line) == StratifiedHoldOut.TRAIN
        ? RandomStream.named(seed, "partition", line).nextInt(learners)
        : -1;
  }

  private double draw(long line) {
    return RandomStream.named(seed, "split", line).nextDouble();
  }
}
