package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * Random hold-out splits, reproducible from a seed. The default is 70 % training, 10 % validation
 * and 20 % test. If the data come with a test set, 10 % of the remaining samples are used for
 * validation. Evaluation-only data are split into one third validation and two thirds test. Every
 * set gets at least one sample.
 */
public final class HoldOut {
  static final double VALIDATION_SHARE = 0.1;
  static final double TEST_SHARE = 0.2;
  private static final double EVALUATION_VALIDATION_SHARE = 1.0 / 3;

  private HoldOut() {}

  /**
   * Assigns each sample to a set: 0 for training, 1 for validation, 2 for test. No sample goes to a
   * set whose flag is false, because that set comes from another file.
   */
  public static byte[] parts(String name, int size, long seed, boolean validates, boolean tests) {
    if (size < 1 + (validates ? 1 : 0) + (tests ? 1 : 0)) {
      throw new DataException(
          name + " has " + size + " samples; at least 3 are needed to train, validate and test");
    }
    int testEnd = tests ? share(size, TEST_SHARE) : 0;
    int validationEnd = testEnd + (validates ? share(size, VALIDATION_SHARE) : 0);
    return marked(size, seed, new int[] {testEnd, validationEnd}, 2, 1, 0);
  }

  /**
   * Assigns each of {@code size} evaluation-only samples to a set: 0 for validation, 1 for test.
   */
  static byte[] evaluationParts(String name, int size, long seed) {
    if (size < 2) {
      throw new DataException(name + " has 1 sample; at least 2 are needed to validate and test");
    }
    return marked(size, seed, new int[] {share(size, EVALUATION_VALIDATION_SHARE)}, 0, 1);
  }

  /**
   * Shuffles the samples and gives {@code marks[i]} to those before {@code ends[i]}, and the last
   * mark to the rest.
   */
  private static byte[] marked(int size, long seed, int[] ends, int... marks) {
    int[] order = shuffled(size, seed);
    byte[] parts = new byte[size];
    int mark = 0;
    for (int i = 0; i < size; i++) {
      while (mark < ends.length && i >= ends[mark]) {
        mark++;
      }
      parts[order[i]] = (byte) marks[mark];
    }
    return parts;
  }

  /** Splits {@code all} into a validation set (one third) and a test set. */
  public static DataSet[] validationAndTest(DataSet all, long seed) {
    if (all.size() < 2) {
      throw new DataException(
          all.name() + " has 1 sample; at least 2 are needed to validate and test");
    }
    int[] order = shuffled(all.size(), seed);
    int validationEnd = share(all.size(), EVALUATION_VALIDATION_SHARE);
    return new DataSet[] {
      all.subset(all.name() + " validation", ascending(order, 0, validationEnd)),
      all.subset(all.name() + " test", ascending(order, validationEnd, order.length))
    };
  }

  /** Splits {@code size} rows and returns the training rows, then the validation rows. */
  public static int[][] trainAndValidationRows(String name, int size, long seed) {
    if (size < 2) {
      throw new DataException(
          name + " has 1 training sample; at least 2 are needed to train and validate");
    }
    int[] order = shuffled(size, seed);
    int validationEnd = share(size, VALIDATION_SHARE);
    return new int[][] {ascending(order, validationEnd, size), ascending(order, 0, validationEnd)};
  }

  private static int[] shuffled(int size, long seed) {
    int[] rows = new int[size];
    Arrays.setAll(rows, i -> i);
    RandomStream.named(seed, "split", 0).shuffle(rows);
    return rows;
  }

  static int share(int size, double share) {
    return (int) Math.max(1, Math.round(size * share));
  }

  private static int[] ascending(int[] order, int from, int to) {
    int[] rows = Arrays.copyOfRange(order, from, to);
    Arrays.sort(rows);
    return rows;
  }
}
