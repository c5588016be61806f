package dev.starling.data.sample;

import dev.starling.random.RandomStream;

/**
 * Assigns a row to a set, to a sample and to a learner by hashes of its position, so that machines
 * agree without reading the other rows.
 *
 * @param sampleShare the share of all rows that is drawn as the sample of the training set, and of
 *     the test set
 * @param validationShare the same for the validation set
 */
public record RowLottery(
    long seed, SplitPoints points, double sampleShare, double validationShare) {
  /** The training, validation and test set, numbered as in {@link StratifiedHoldOut}. */
  public static final int SETS = 3;

  /** Returns false if a row's set depends on one of its cells. */
  public boolean drawsSets() {
    return points.key() == SplitKey.POSITION;
  }

  /** Returns the set of a row; requires {@link #drawsSets}. */
  public byte setOf(long line) {
    return points.setOf(draw(line));
  }

  public boolean isSampled(long line, int set) {
    double share = set == StratifiedHoldOut.VALIDATION ? validationShare : sampleShare;
    if (!drawsSets()) {
      return draw(line) * points.shareOf(set) < share;
    }
    double start =
        switch (set) {
          case StratifiedHoldOut.VALIDATION -> points.validationStart();
          case StratifiedHoldOut.TEST -> points.testStart();
          default -> 0;
        };
    return draw(line) - start < share;
  }

  public int learnerOf(long line, int learners) {
    return RandomStream.named(seed, "partition", line).nextInt(learners);
  }

  private double draw(long line) {
    return RandomStream.named(seed, "split", line).nextDouble();
  }
}
