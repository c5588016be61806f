package dev.starling.data.sample;

import dev.starling.data.DataSet;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds duplicate rows, as a repeated export or oversampling leaves them. A model that memorizes a
 * row scores well on its copy, so copies must not lie in different sets.
 *
 * <p>Rows that are equal by chance, as in a table of a few categorical columns, are left alone:
 * fresh rows equal training rows just as often. So are a few copies, which cannot outweigh the
 * other rows. The rules are this project's own. Immutable.
 */
public final class RowCopies {
  /** Copies matter from this share of the distinct rows on. */
  private static final double COMMON_SHARE = 0.125;

  /** The threshold within one class, which oversampling copies nearly whole. */
  private static final double COMMON_SHARE_OF_CLASS = 0.6;

  private static final int MIN_COPIED_ROWS = 20;

  /** A table with more rows for each distinct row enumerates a few cases. */
  private static final int MAX_MEAN_COPIES = 16;

  /** An estimate of chance that reaches this share of what is observed may explain all of it. */
  private static final double CHANCE_SHARE = 0.1;

  private static final int SAMPLED_ROWS = 2_000;

  private final Cells cells;
  private final int[] rows;

  /** The group of equal rows that each of {@link #rows} is in. */
  private final int[] groups;

  /** The position in {@link #rows} of each group's first row, in ascending order. */
  private final int[] firsts;

  private final BitSet copiedGroups = new BitSet();

  private RowCopies(Cells cells, int[] rows) {
    this.cells = cells;
    this.rows = rows;
    groups = groupsOfEqualRows();
    firsts = new int[count(groups)];
    for (int row = 0, next = 0; row < groups.length; row++) {
      if (groups[row] == next) {
        firsts[next++] = row;
      } else {
        copiedGroups.set(groups[row]);
      }
    }
  }

  /**
   * Hashes the rows twice. A hash table of all rows would take more memory than the samples of a
   * narrow table do.
   */
  private int[] groupsOfEqualRows() {
    long[] repeated = repeatedKeys(cells.hashes(among(rows), rows.length, true));
    if (repeated.length == 0) {
      return IntStream.range(0, rows.length).toArray();
    }
    int[] groupOfRepeated = new int[repeated.length];
    Arrays.fill(groupOfRepeated, -1);
    long[] hashes = cells.hashes(among(rows), rows.length, true);
    int[] numbers = new int[rows.length];
    for (int row = 0, next = 0; row < rows.length; row++) {
      int place = Arrays.binarySearch(repeated, hashes[row]);
      if (place >= 0 && groupOfRepeated[place] < 0) {
        groupOfRepeated[place] = next++;
      }
      numbers[row] = place < 0 ? next++ : groupOfRepeated[place];
    }
    return numbers;
  }

  /** Returns the keys that occur more than once, in ascending order. Overwrites {@code keys}. */
  private static long[] repeatedKeys(long[] keys) {
    Arrays.sort(keys);
    int count = 0;
    for (int i = 1; i < keys.length; i++) {
      if (keys[i] == keys[i - 1] && (count == 0 || keys[i] != keys[count - 1])) {
        keys[count++] = keys[i];
      }
    }
    return Arrays.copyOf(keys, count);
  }

  /** Sorts {@code keys} in place. */
  private static int countDistinct(long[] keys) {
    Arrays.sort(keys);
    return (int)
        IntStream.range(0, keys.length).filter(i -> i == 0 || keys[i] != keys[i - 1]).count();
  }

  /**
   * Returns the group of equal rows that each row is in, numbered from 0 in order of appearance;
   * empty if copies are rare or chance may explain them.
   *
   * @param rows the samples to compare, in ascending order
   * @param classes the class of each of these; all 0 for regression
   */
  public static Optional<int[]> groups(Cells cells, int[] rows, int[] classes) {
    RowCopies all = new RowCopies(cells, rows);
    boolean areCommon =
        areCommon(all.firsts, row -> all.copiedGroups.get(all.groups[row]), classes);
    return areCommon && !all.mayBeChance() ? Optional.of(all.groups) : Optional.empty();
  }

  /** Like {@link #groups(Cells, int[], int[])}, for all rows of a data set. */
  public static Optional<int[]> groups(DataSet set) {
    return groups(Cells.of(set), IntStream.range(0, set.size()).toArray(), classesOf(set));
  }

  /** Returns the held-out rows that are training rows too; none if those are rare, or by chance. */
  public static BitSet ofTrainingRows(DataSet heldOut, DataSet train) {
    int offset = train.size();
    RowCopies all =
        new RowCopies(
            Cells.of(train, heldOut), IntStream.range(0, offset + heldOut.size()).toArray());
    int[] ofHeldOut = IntStream.range(0, heldOut.size()).toArray();
    IntPredicate isCopy = row -> all.firsts[all.groups[offset + row]] < offset;
    BitSet copies = new BitSet();
    if (areCommon(ofHeldOut, isCopy, classesOf(heldOut)) && !all.mayBeChance()) {
      Arrays.stream(ofHeldOut).filter(isCopy).forEach(copies::set);
    }
    return copies;
  }

  /** Returns the sentence that tells of a split by these groups. */
  public static String note(int[] groups) {
    return "%,d of %,d rows are duplicates of earlier rows; the split keeps the copies of a row together"
        .formatted(groups.length - count(groups), groups.length);
  }

  /** Returns the number of groups, given each row's. */
  public static int count(int[] groups) {
    return Arrays.stream(groups).max().orElse(-1) + 1;
  }

  /** Numbers the distinct keys from 0 in order of appearance, by open addressing. */
  public static int[] numbered(long[] keys) {
    int[] rowInSlot = new int[(int) Math.min(Integer.MAX_VALUE - 8, 2L * keys.length + 1)];
    Arrays.fill(rowInSlot, -1);
    int[] numbers = new int[keys.length];
    for (int row = 0, next = 0; row < keys.length; row++) {
      int slot = Math.floorMod((keys[row] * 0x9E3779B97F4A7C15L) >>> 1, rowInSlot.length);
      while (rowInSlot[slot] >= 0 && keys[rowInSlot[slot]] != keys[row]) {
        slot = (slot + 1) % rowInSlot.length;
      }
      numbers[row] = rowInSlot[slot] < 0 ? next++ : numbers[rowInSlot[slot]];
      rowInSlot[slot] = row;
    }
    return numbers;
  }

  private static int[] classesOf(DataSet set) {
    return IntStream.range(0, set.size())
        .map(row -> set.classes() == 0 ? 0 : (int) set.target(row))
        .toArray();
  }

  private static boolean areCommon(int[] rows, IntPredicate isCopied, int[] classes) {
    int[] sizes = new int[count(classes)];
    int[] copied = new int[sizes.length];
    for (int row : rows) {
      sizes[classes[row]]++;
      copied[classes[row]] += isCopied.test(row) ? 1 : 0;
    }
    return Arrays.stream(copied).sum() >= Math.max(MIN_COPIED_ROWS, COMMON_SHARE * rows.length)
        || IntStream.range(0, sizes.length)
            .anyMatch(
                label ->
                    copied[label]
                        >= Math.max(MIN_COPIED_ROWS, COMMON_SHARE_OF_CLASS * sizes[label]));
  }

  /**
   * Chance makes equal rows if the columns have few values. Dependent columns hide that, but then
   * some rows with equal features differ in their targets, which copies never do.
   */
  private boolean mayBeChance() {
    if (rows.length > (long) MAX_MEAN_COPIES * firsts.length) {
      return true;
    }
    Map<Integer, Double> chances = chancesOfEqualCells();
    double ofTarget = chances.getOrDefault(Cells.TARGET, 1.0);
    chances.remove(Cells.TARGET);
    double ofFeatures = chances.values().stream().reduce(1.0, (a, b) -> a * b);
    if (firsts.length * ofFeatures >= CHANCE_SHARE * COMMON_SHARE) {
      return true;
    }
    int conflicts = firsts.length - countDistinct(cells.hashes(among(rows), rows.length, false));
    double copiesPerConflict = Math.max(1, ofTarget / (1 - ofTarget));
    return conflicts > 0
        && conflicts * copiesPerConflict >= CHANCE_SHARE * copiedGroups.cardinality();
  }

  /** Returns for each column the probability that two draws from the distinct rows agree in it. */
  private Map<Integer, Double> chancesOfEqualCells() {
    int size = Math.min(SAMPLED_ROWS, firsts.length);
    int[] sample = new int[size];
    Arrays.setAll(sample, i -> rows[firsts[(int) ((long) i * firsts.length / size)]]);
    Map<Integer, Map<Long, Integer>> counts = new HashMap<>();
    cells.forEach(
        among(sample),
        (row, column, code) ->
            counts.computeIfAbsent(column, any -> new HashMap<>()).merge(code, 1, Integer::sum));
    Map<Integer, Double> chances = new TreeMap<>();
    counts.forEach(
        (column, ofCodes) -> {
          double leftOut = size - ofCodes.values().stream().mapToDouble(each -> each).sum();
          double pairs = ofCodes.values().stream().mapToDouble(each -> (double) each * each).sum();
          chances.put(column, (pairs + leftOut * leftOut) / size / size);
        });
    return chances;
  }

  private static IntPredicate among(int[] rows) {
    BitSet wanted = new BitSet();
    Arrays.stream(rows).forEach(wanted::set);
    return wanted::get;
  }
}
