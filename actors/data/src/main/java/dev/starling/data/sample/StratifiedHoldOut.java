package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Hold-out sets that respect the structure of the data: stratified by client and class, grouped, or
 * ordered by time. They correspond to scikit-learn's {@code train_test_split(stratify=…)}, {@code
 * GroupShuffleSplit} and {@code TimeSeriesSplit}, with the shares of {@link HoldOut}. Each method
 * returns the set of each sample: {@link #TRAIN}, {@link #VALIDATION} or {@link #TEST}.
 *
 * @param name names the data in errors
 * @param validates false if the validation set comes from elsewhere
 * @param tests false if the test set comes from elsewhere
 */
public record StratifiedHoldOut(String name, long seed, boolean validates, boolean tests) {

  public static final byte TRAIN = 0;
  public static final byte VALIDATION = 1;
  public static final byte TEST = 2;

  /** Marks a sample of an incomplete split, whose set is still to be drawn. */
  public static final byte OPEN = 3;

  /** Returns a random split without strata, as versions 1 and 2 of the reading have. */
  public byte[] random(int size) {
    return HoldOut.parts(name, size, seed, validates, tests);
  }

  /**
   * Holds out the same share of each client, and of each class within a client, by systematic
   * sampling. Every client and every class keeps a training sample. Data too small for that are
   * split at random.
   *
   * @param clients an id of each sample's client; all equal without clients
   * @param classes each sample's class; all equal for regression
   */
  public byte[] stratified(int[] clients, int[] classes) {
    int size = clients.length;
    RandomStream random = RandomStream.named(seed, "split", 0);
    int[] shuffled = random.permutation(size);
    int[] order = sortedBy(clients, sortedBy(classes, shuffled));
    BitSet kept = new BitSet();
    keepOneOfEach(clients, shuffled, kept);
    keepOneOfEach(classes, shuffled, kept);
    byte[] parts = new byte[size];
    boolean isComplete =
        !tests || take(order, HoldOut.share(size, HoldOut.TEST_SHARE), kept, random, parts, TEST);
    int[] rest = Arrays.stream(order).filter(row -> parts[row] == TRAIN).toArray();
    int validation = HoldOut.share(size, HoldOut.VALIDATION_SHARE);
    isComplete &= !validates || take(rest, validation, kept, random, parts, VALIDATION);
    return isComplete ? parts : random(size);
  }

  /** A stable counting sort by ids that are at least 0. */
  private static int[] sortedBy(int[] ids, int[] rows) {
    int[] starts = new int[Arrays.stream(ids).max().orElse(0) + 2];
    for (int id : ids) {
      starts[id + 1]++;
    }
    Arrays.setAll(starts, id -> id == 0 ? 0 : starts[id - 1] + starts[id]);
    int[] sorted = new int[rows.length];
    for (int row : rows) {
      sorted[starts[ids[row]]++] = row;
    }
    return sorted;
  }

  /** Reserves a sample of each id for training, unless the id has a reserved sample already. */
  private static void keepOneOfEach(int[] ids, int[] shuffled, BitSet kept) {
    BitSet seen = new BitSet();
    kept.stream().forEach(row -> seen.set(ids[row]));
    for (int row : shuffled) {
      if (!seen.get(ids[row])) {
        seen.set(ids[row]);
        kept.set(row);
      }
    }
  }

  /**
   * Marks {@code count} evenly spaced rows, from a random offset. The nearest free row stands in
   * for a reserved one.
   *
   * @return whether any row was marked
   */
  private static boolean take(
      int[] rows, int count, BitSet kept, RandomStream random, byte[] parts, byte part) {
    double offset = random.nextDouble();
    int taken = 0;
    for (int i = 0; i < rows.length; i++) {
      int due = (int) ((i + 1.0) * count / rows.length + offset);
      if (taken < due && !kept.get(rows[i])) {
        parts[rows[i]] = part;
        taken++;
      }
    }
    for (int i = rows.length - 1; i >= 0 && taken < count; i--) {
      if (parts[rows[i]] == TRAIN && !kept.get(rows[i])) {
        parts[rows[i]] = part;
        taken++;
      }
    }
    return taken > 0;
  }

  /**
   * Holds out whole groups. The shares count groups, and a group is stratified by the client and
   * the class of its first sample.
   *
   * @param groups each sample's group, numbered from 0 without gaps
   * @param column names the groups in errors
   */
  public byte[] grouped(int[] groups, int[] clients, int[] classes, String column) {
    int count = Arrays.stream(groups).max().orElse(-1) + 1;
    requireValues(count, column);
    int[] clientOfGroup = new int[count];
    int[] classOfGroup = new int[count];
    for (int row = groups.length - 1; row >= 0; row--) {
      clientOfGroup[groups[row]] = clients[row];
      classOfGroup[groups[row]] = classes[row];
    }
    // If the groups are the clients, whole clients are held out, and cannot also be strata.
    boolean areClients = Arrays.stream(clientOfGroup).distinct().count() == count;
    byte[] ofGroup = stratified(areClients ? new int[count] : clientOfGroup, classOfGroup);
    byte[] parts = new byte[groups.length];
    for (int row = 0; row < parts.length; row++) {
      parts[row] = ofGroup[groups[row]];
    }
    return parts;
  }

  /**
   * Tests on the latest samples, and validates on those before them. Samples of equal time stay in
   * one set.
   *
   * @param column names the times in errors
   */
  public byte[] latest(double[] times, String column) {
    double[] sorted = Arrays.stream(times).sorted().toArray();
    double[] distinct = Arrays.stream(sorted).distinct().toArray();
    requireValues(distinct.length, column);
    int size = times.length;
    int testStart = size - (tests ? HoldOut.share(size, HoldOut.TEST_SHARE) : 0);
    int validationStart = testStart - HoldOut.share(size, HoldOut.VALIDATION_SHARE);
    int firstTest =
        tests
            ? Math.max(validates ? 2 : 1, Arrays.binarySearch(distinct, sorted[testStart]))
            : distinct.length;
    int firstValidation =
        validates
            ? Math.max(
                1, Math.min(firstTest - 1, Arrays.binarySearch(distinct, sorted[validationStart])))
            : firstTest;
    byte[] parts = new byte[size];
    for (int row = 0; row < size; row++) {
      int rank = Arrays.binarySearch(distinct, times[row]);
      parts[row] = rank >= firstTest ? TEST : rank >= firstValidation ? VALIDATION : TRAIN;
    }
    return parts;
  }

  /**
   * Returns a split in which samples keep the sets that they already have. A group takes the first
   * set, in the order training, validation, test, that any of its samples has.
   *
   * @param given a set or {@link #OPEN} for each sample
   * @return empty if a set would have no samples left
   */
  public static Optional<byte[]> keeping(byte[] given, byte[] drawn, int[] groups) {
    byte[] ofGroup = new byte[groups.length];
    Arrays.fill(ofGroup, OPEN);
    for (int row = 0; row < groups.length; row++) {
      ofGroup[groups[row]] = (byte) Math.min(ofGroup[groups[row]], given[row]);
    }
    byte[] parts = new byte[groups.length];
    BitSet lost = new BitSet();
    for (int row = 0; row < parts.length; row++) {
      parts[row] = ofGroup[groups[row]] == OPEN ? drawn[row] : ofGroup[groups[row]];
      lost.set(drawn[row]);
    }
    IntStream.range(0, parts.length).forEach(row -> lost.clear(parts[row]));
    return Optional.of(parts).filter(any -> lost.isEmpty());
  }

  private void requireValues(int count, String column) {
    int needed = 1 + (validates ? 1 : 0) + (tests ? 1 : 0);
    if (count < needed) {
      throw new DataException(
          "%s: --holdout-by needs at least %d different values in column '%s', one for each set, but there are %d"
              .formatted(name, needed, column, count));
    }
  }
}
