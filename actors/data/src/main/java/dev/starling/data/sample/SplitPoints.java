package dev.starling.data.sample;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The keys at which a sharded table is cut: rows below the first point are trained on, and rows
 * from the second point on are tested on.
 *
 * @param validationShare the expected share of the rows in the validation set; likewise {@code
 *     testShare}
 */
public record SplitPoints(
    SplitKey key,
    double validationStart,
    double testStart,
    double validationShare,
    double testShare) {
  /** Returns a random split with the shares of {@link HoldOut}. */
  public static SplitPoints random(StratifiedHoldOut sets) {
    return random(
        sets.validates() ? HoldOut.VALIDATION_SHARE : 0, sets.tests() ? HoldOut.TEST_SHARE : 0);
  }

  /** Returns the split of a file that holds only one set. */
  public static SplitPoints allIn(int set) {
    return random(
        set == StratifiedHoldOut.VALIDATION ? 1 : 0, set == StratifiedHoldOut.TEST ? 1 : 0);
  }

  private static SplitPoints random(double validation, double test) {
    return new SplitPoints(SplitKey.POSITION, 1 - validation - test, 1 - test, validation, test);
  }

  /**
   * Cuts at the quantiles of a sample of the rows. As in a whole table, the shares count the rows
   * of times, but distinct groups.
   */
  static SplitPoints ofSample(
      SplitKey key, double[] ofRows, StratifiedHoldOut sets, String column) {
    double[] counted = key.isTime() ? ofRows : Arrays.stream(ofRows).distinct().toArray();
    byte[] setOf = sets.latest(counted, column);
    double validation = startOf(StratifiedHoldOut.VALIDATION, counted, setOf);
    double test = startOf(StratifiedHoldOut.TEST, counted, setOf);
    return new SplitPoints(
        key,
        validation,
        test,
        shareFrom(validation, ofRows) - shareFrom(test, ofRows),
        shareFrom(test, ofRows));
  }

  private static double startOf(int set, double[] keys, byte[] setOf) {
    return IntStream.range(0, keys.length)
        .filter(i -> setOf[i] >= set)
        .mapToDouble(i -> keys[i])
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }

  private static double shareFrom(double start, double[] keys) {
    return (double) Arrays.stream(keys).filter(key -> key >= start).count() / keys.length;
  }

  public byte setOf(double ofRow) {
    if (ofRow < validationStart) {
      return StratifiedHoldOut.TRAIN;
    }
    return ofRow < testStart ? StratifiedHoldOut.VALIDATION : StratifiedHoldOut.TEST;
  }

  public double shareOf(int set) {
    return switch (set) {
      case StratifiedHoldOut.VALIDATION -> validationShare;
      case StratifiedHoldOut.TEST -> testShare;
      default -> 1 - validationShare - testShare;
    };
  }
}
