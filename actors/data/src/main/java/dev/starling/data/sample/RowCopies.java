package dev.starling.data.sample;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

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

  /** The positions in {@link #rows} of each group's first row. */
  private final BitSet firsts;

  private final BitSet copiedGroups = new BitSet();

  private RowCopies(Cells cells, int[] rows) {
    this.cells = cells;
    this.rows = rows;
    groups = numbered(cells.hashes(among(rows), rows.length, true));
    firsts = new BitSet(rows.length);
    for (int row = 0, next = 0; row < groups.length; row++) {
      if (groups[row] == next) {
        firsts.set(row);
        next++;
      } else {
        copiedGroups.set(groups[row]);
      }
    }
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
        areCommon(all.firsts.stream(), row -> all.copiedGroups.get(all.groups[row]), classes);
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
    int groupsOfTraining = all.firsts.get(0, offset).cardinality();
    IntPredicate isCopy = row -> all.groups[offset + row] < groupsOfTraining;
    BitSet copies = new BitSet();
    if (areCommon(IntStream.range(0, heldOut.size()), isCopy, classesOf(heldOut))
        && !all.mayBeChance()) {
      IntStream.range(0, heldOut.size()).filter(isCopy).forEach(copies::set);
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

  /**
   * Numbers the distinct keys from 0 in order of appearance. The result also holds the chains of
   * the hash table, because a table of its own would take more memory than a narrow table's samples
   * do.
   */
  public static int[] numbered(long[] keys) {
    int[] heads = new int[keys.length / 2 + 1];
    Arrays.fill(heads, -1);
    // A key's first row links to the next in its bucket, and any later row to that first row.
    int[] links = new int[keys.length];
    BitSet repeats = new BitSet();
    for (int row = 0; row < keys.length; row++) {
      int bucket = Math.floorMod(RandomStream.scramble(keys[row]), heads.length);
      int first = heads[bucket];
      while (first >= 0 && keys[first] != keys[row]) {
        first = links[first];
      }
      repeats.set(row, first >= 0);
      links[row] = first >= 0 ? first : heads[bucket];
      heads[bucket] = first >= 0 ? heads[bucket] : row;
    }
    for (int row = 0, next = 0; row < keys.length; row++) {
      links[row] = repeats.get(row) ? links[links[row]] : next++;
    }
    return links;
  }

  /** Returns each row's class; all 0 for regression. */
  public static int[] classesOf(DataSet set) {
    return IntStream.range(0, set.size())
        .map(row -> set.classes() == 0 ? 0 : (int) set.target(row))
        .toArray();
  }

  private static boolean areCommon(IntStream rows, IntPredicate isCopied, int[] classes) {
    int[] sizes = new int[count(classes)];
    int[] copied = new int[sizes.length];
    rows.forEach(row -> {
      sizes[classes[row]]++;
      copied[classes[row]] += isCopied.test(row) ? 1 : 0;
    });
    return Arrays.stream(copied).sum()
            >= Math.max(MIN_COPIED_ROWS, COMMON_SHARE * Arrays.stream(sizes).sum())
        || IntStream.range(0, sizes.length)
            .anyMatch(label ->
                copied[label] >= Math.max(MIN_COPIED_ROWS, COMMON_SHARE_OF_CLASS * sizes[label]));
  }

  /**
   * Chance makes equal rows if the columns have few values. Dependent columns hide that, but then
   * some rows with equal features differ in their targets, which copies never do.
   */
  private boolean mayBeChance() {
    int distinct = firsts.cardinality();
    if (rows.length > (long) MAX_MEAN_COPIES * distinct) {
      return true;
    }
    Map<Integer, Double> chances = chancesOfEqualCells();
    double ofTarget = chances.getOrDefault(Cells.TARGET, 1.0);
    chances.remove(Cells.TARGET);
    double ofFeatures = chances.values().stream().reduce(1.0, (a, b) -> a * b);
    if (distinct * ofFeatures >= CHANCE_SHARE * COMMON_SHARE) {
      return true;
    }
    int conflicts = distinct - count(numbered(cells.hashes(among(rows), rows.length, false)));
    double copiesPerConflict = Math.max(1, ofTarget / (1 - ofTarget));
    return conflicts > 0
        && conflicts * copiesPerConflict >= CHANCE_SHARE * copiedGroups.cardinality();
  }

  /** Returns for each column the probability that two draws from the distinct rows agree in it. */
  private Map<Integer, Double> chancesOfEqualCells() {
    int[] distinct = firsts.stream().toArray();
    int size = Math.min(SAMPLED_ROWS, distinct.length);
    int[] sample = new int[size];
    Arrays.setAll(sample, i -> rows[distinct[(int) ((long) i * distinct.length / size)]]);
    Map<Integer, LongStream.Builder> columns = new HashMap<>();
    cells.forEach(
        among(sample),
        (row, column, code) ->
            columns.computeIfAbsent(column, any -> LongStream.builder()).add(code));
    Map<Integer, Double> chances = new TreeMap<>();
    columns.forEach((column, codes) -> {
      int[] values = numbered(codes.build().toArray());
      int[] counts = new int[values.length];
      double pairs = 0;
      for (int value : values) {
        pairs += 2 * counts[value]++ + 1; // (n + 1)² − n²
      }
      double leftOut = size - values.length;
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
