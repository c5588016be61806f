package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.random.RandomStream;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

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
    return marked(size, seed, rank -> rank < testEnd ? 2 : rank < validationEnd ? 1 : 0);
  }

  /**
   * Assigns each of {@code size} evaluation-only samples to a set: 1 for validation, 2 for test.
   */
  public static byte[] evaluationParts(String name, int size, long seed) {
    if (size < 2) {
      throw new DataException(name + " has 1 sample; at least 2 are needed to validate and test");
    }
    return marked(size, seed, rank -> rank < share(size, EVALUATION_VALIDATION_SHARE) ? 1 : 2);
  }

  /** Assigns each of {@code size} samples to a set: 0 for training, 1 for validation. */
  public static byte[] trainAndValidationParts(String name, int size, long seed) {
    if (size < 2) {
      throw new DataException(
          name + " has 1 training sample; at least 2 are needed to train and validate");
    }
    return parts(name, size, seed, true, false);
  }

  /** Returns the rows of one set in ascending order. */
  public static int[] rowsOf(int part, byte[] partOf) {
    return IntStream.range(0, partOf.length).filter(row -> partOf[row] == part).toArray();
  }

  /** Shuffles the samples, and gives each the set of its rank. */
  private static byte[] marked(int size, long seed, IntUnaryOperator setOfRank) {
    int[] order = RandomStream.named(seed, "split", 0).permutation(size);
    byte[] parts = new byte[size];
    for (int rank = 0; rank < size; rank++) {
      parts[order[rank]] = (byte) setOfRank.applyAsInt(rank);
    }
    return parts;
  }

  static int share(int size, double share) {
    return (int) Math.max(1, Math.round(size * share));
  }
}
