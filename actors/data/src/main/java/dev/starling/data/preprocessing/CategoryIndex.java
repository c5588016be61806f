package dev.starling.data.preprocessing;

import dev.starling.data.Bytes;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.agrona.BitUtil;
import org.agrona.collections.Hashing;
import org.agrona.collections.Object2IntHashMap;

/**
 * Counts and numbers distinct categories from 0 in order of first occurrence. Used by one thread
 * while it grows.
 */
public final class CategoryIndex {
  private static final int NOWHERE = -1;

  /** A string and its array with their padding, and a place in the list. */
  private static final int BYTES_PER_CATEGORY = 49;

  /** A slot of the hash table: a reference and an index. */
  private static final int BYTES_PER_SLOT = 8;

  private static final int MAX_NEW_IF_SORTED = 100;
  private static final double STANDARD_ERRORS = 4;

  private final int maxSize;
  private final List<String> categories = new ArrayList<>();
  private final Object2IntHashMap<String> indices = new Object2IntHashMap<>(NOWHERE);
  private long[] counts = new long[4];
  private long[] lines = new long[4];
  private long[] trainingCounts = new long[4];
  private long chars;
  private long total;

  /**
   * The occurrences that were no first ones, when the size was half and a quarter of the capacity.
   */
  private long repeatsAtHalf;

  private long repeatsAtQuarter;
  private boolean overflowed;

  /**
   * @param maxSize maximum number of categories; further ones only set the overflow flag
   */
  public CategoryIndex(int maxSize) {
    this.maxSize = maxSize;
  }

  public static CategoryIndex of(List<String> categories) {
    CategoryIndex table = new CategoryIndex(categories.size());
    categories.forEach(category -> table.add(category, 0));
    return table;
  }

  /** Counts an occurrence of a category in {@code line}. */
  public void add(String category, long line) {
    increase(intern(category, line), 1, 0);
  }

  /** Counts {@code rows} occurrences of a category, in unknown lines. */
  public void addRows(String category, long rows) {
    increase(intern(category, 0), rows, 0);
  }

  /**
   * Returns the index of a category, adding it without an occurrence if it is new; −1 if there is
   * no room.
   */
  public int intern(String category, long line) {
    int index = indices.getValue(category);
    if (index == NOWHERE && size() < maxSize) {
      index = size();
      indices.put(category, index);
      categories.add(category);
      chars += category.length();
      grow(index);
      lines[index] = line;
    }
    return index;
  }

  /**
   * Counts occurrences, of which {@code inTraining} are in training rows. The index −1 sets the
   * overflow flag.
   */
  public void increase(int index, long occurrences, long inTraining) {
    if (index == NOWHERE) {
      overflowed = true;
    } else {
      total += occurrences;
      counts[index] += occurrences;
      trainingCounts[index] += inTraining;
    }
  }

  /** Returns the index of a category, or −1 if it is absent. */
  public int find(String category) {
    return indices.getValue(category);
  }

  /** Returns whether there were more distinct categories than the maximum. */
  public boolean hasOverflowed() {
    return overflowed;
  }

  /** Returns the total length of the categories. */
  public long chars() {
    return chars;
  }

  /**
   * Estimates the heap that the categories and their counts take.
   *
   * @param added the categories that are yet to come
   */
  public long bytes(int added) {
    int size = size() + added;
    return chars * size / Math.max(1, size())
        + (long) BYTES_PER_CATEGORY * size
        + (long) BYTES_PER_SLOT
            * BitUtil.findNextPositivePowerOfTwo((int) (size / Hashing.DEFAULT_LOAD_FACTOR))
        + 3L * Long.BYTES * BitUtil.findNextPositivePowerOfTwo(size);
  }

  /**
   * Estimates the new categories in further rows, on the low side: by Chao1, extrapolated as in
   * Shen, Chao and Lin, "Predicting the number of new species in further taxonomic sampling"
   * (2003).
   *
   * @param growth the further rows per row so far
   */
  public double fewestNew(double growth) {
    double once = countOfCount(1);
    double twice = countOfCount(2);
    double unseen = once * (once - 1) / (2 * (twice + 1));
    double found = unseen > 0 ? -unseen * StrictMath.expm1(-growth * once / unseen) : 0;
    return seemsRandom() ? found : Math.min(found, MAX_NEW_IF_SORTED);
  }

  /**
   * Returns whether the rows seem to be in random order, as the estimate needs. The newest
   * categories then repeat too, and repeats become more frequent (binomial test). A sorted table
   * may list each category once, with stray repeats at a constant rate, and then begin again.
   */
  private boolean seemsRandom() {
    double earlyShare = counts.length / 4.0 / Math.max(1, size());
    double atConstantRate = earlyShare * (total - size());
    return Arrays.stream(counts, size() / 4 * 3, size()).anyMatch(rows -> rows > 1)
        && atConstantRate - repeatsAtQuarter
            > STANDARD_ERRORS * Math.sqrt(atConstantRate * (1 - earlyShare));
  }

  /** Like {@link #fewestNew}, on the high side: new categories keep their rate (Good–Turing). */
  public double mostNew(double growth) {
    return growth * countOfCount(1);
  }

  private long countOfCount(int count) {
    return Arrays.stream(counts, 0, size()).filter(each -> each == count).count();
  }

  public int maxSize() {
    return maxSize;
  }

  public int size() {
    return categories.size();
  }

  public String category(int index) {
    return categories.get(index);
  }

  public List<String> categories() {
    return categories;
  }

  /** Returns the number of occurrences of all categories. */
  public long total() {
    return total;
  }

  public long count(int index) {
    return counts[index];
  }

  /** Returns the number of occurrences of some categories, of which any may be absent. */
  public long count(List<String> some) {
    return some.stream()
        .mapToInt(this::find)
        .filter(index -> index != NOWHERE)
        .mapToLong(this::count)
        .sum();
  }

  /** Returns the number of occurrences of each category. */
  public SortedMap<String, Long> counts() {
    SortedMap<String, Long> all = new TreeMap<>();
    categories.forEach(category -> all.put(category, counts[find(category)]));
    return all;
  }

  /**
   * Returns, sorted by name, the {@code max} most frequent of the categories with at least {@code
   * minRows} occurrences. The name also breaks ties.
   */
  public List<String> mostFrequent(long minRows, int max) {
    return IntStream.range(0, size())
        .filter(index -> counts[index] >= minRows)
        .boxed()
        .sorted(
            Comparator.comparingLong((Integer index) -> -counts[index])
                .thenComparing(this::category))
        .limit(max)
        .map(this::category)
        .sorted()
        .toList();
  }

  /** Returns the line of a category's first occurrence. */
  public long line(int index) {
    return lines[index];
  }

  public long trainingCount(int index) {
    return trainingCounts[index];
  }

  private void grow(int index) {
    if (index == counts.length) {
      repeatsAtQuarter = repeatsAtHalf;
      repeatsAtHalf = total - index;
      counts = Arrays.copyOf(counts, 2 * index);
      trainingCounts = Arrays.copyOf(trainingCounts, 2 * index);
      lines = Arrays.copyOf(lines, 2 * index);
    }
  }

  public void write(DataOutput out) throws IOException {
    out.writeBoolean(overflowed);
    out.writeInt(size());
    for (int index = 0; index < size(); index++) {
      Bytes.writeText(out, category(index));
      out.writeLong(lines[index]);
      out.writeLong(counts[index]);
      out.writeLong(trainingCounts[index]);
    }
  }

  /** Adds the statistics of later rows, as {@link #write} has written them. */
  public void merge(ByteBuffer in) {
    overflowed |= in.get() != 0;
    for (int left = in.getInt(); left > 0; left--) {
      increase(intern(Bytes.readText(in), in.getLong()), in.getLong(), in.getLong());
    }
  }
}
