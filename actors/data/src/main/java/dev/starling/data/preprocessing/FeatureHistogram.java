package dev.starling.data.preprocessing;

import dev.starling.check.Check;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The number of rows at each of a few values of a feature: a summary that owners can merge without
 * pooling their rows. A category has its index as its value. The arrays must not be modified.
 *
 * @param values finite and strictly ascending
 * @param counts one for each value, above 0
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record FeatureHistogram(float[] values, int[] counts) {
  /** The most bins into which {@link #binned} divides a feature. */
  public static final int MAX_BINS = 1024;

  public FeatureHistogram {
    boolean isValid = values.length == counts.length;
    for (int i = 0; isValid && i < values.length; i++) {
      isValid = Float.isFinite(values[i]) && counts[i] > 0 && (i == 0 || values[i] > values[i - 1]);
    }
    Check.argument(
        isValid, "a histogram needs finite, ascending values, each with a count above 0");
  }

  /** Counts each distinct value, and leaves out NaN. */
  public static FeatureHistogram of(float[] values) {
    SortedMap<Float, Long> counts = new TreeMap<>();
    for (float value : values) {
      if (!Float.isNaN(value)) {
        // Adding 0 turns −0 into 0.
        counts.merge(value + 0f, 1L, Long::sum);
      }
    }
    return of(counts);
  }

  private static FeatureHistogram of(SortedMap<Float, Long> counts) {
    float[] values = new float[counts.size()];
    int at = 0;
    for (float value : counts.keySet()) {
      values[at++] = value;
    }
    return new FeatureHistogram(
        values,
        counts.values().stream()
            .mapToInt(count -> (int) Math.min(Integer.MAX_VALUE, count))
            .toArray());
  }

  /** Returns the histogram of the rows of both. */
  public FeatureHistogram plus(FeatureHistogram other) {
    SortedMap<Float, Long> sum = new TreeMap<>();
    for (FeatureHistogram part : List.of(this, other)) {
      for (int i = 0; i < part.values.length; i++) {
        sum.merge(part.values[i] + 0f, (long) part.counts[i], Long::sum);
      }
    }
    return of(sum);
  }

  /** Returns a copy in which the rows of each bin below {@code minCount} are in the largest bin. */
  public FeatureHistogram mergedBelow(int minCount) {
    SortedMap<Float, Long> merged = new TreeMap<>();
    int largest = largestBin();
    for (int i = 0; i < counts.length; i++) {
      merged.merge(values[counts[i] < minCount ? largest : i], (long) counts[i], Long::sum);
    }
    merged.values().removeIf(count -> count < minCount);
    return of(merged);
  }

  /** Returns the most frequent value, and of several the least. Requires a row. */
  public float mode() {
    return values[largestBin()];
  }

  private int largestBin() {
    int largest = 0;
    for (int i = 0; i < counts.length; i++) {
      largest = counts[i] > counts[largest] ? i : largest;
    }
    return largest;
  }

  public long rows() {
    return Arrays.stream(counts).asLongStream().sum();
  }

  /** Returns {@code count} values at evenly spaced ranks, from the least to the greatest. */
  public float[] quantiles(int count) {
    float[] quantiles = new float[count];
    double lastRank = rows() - 1.0;
    int bin = -1;
    long passed = 0;
    for (int i = 0; i < count; i++) {
      while (passed <= Math.round(lastRank * i / Math.max(1, count - 1))) {
        passed += counts[++bin];
      }
      quantiles[i] = values[bin];
    }
    return quantiles;
  }

  /**
   * Replaces each number by the value of its bin (microaggregation), so that every distinct result
   * occurs at least {@code minCount} times. A number that is frequent enough is a bin of its own.
   * Others form bins with their neighbours in rank, and those that are left over join the nearest
   * bin. The value of a bin is near its median, and lies on a fixed grid: it is a multiple of a
   * power of two, which is about half of the bin's width or less. The result depends on nothing but
   * the arguments, and has at most {@value #MAX_BINS} distinct values.
   *
   * @param numbers finite, or NaN for a missing one; not modified
   * @return NaN for a missing number, and for all if fewer than {@code minCount} are present
   */
  public static float[] binned(float[] numbers, int minCount) {
    FeatureHistogram exact = of(numbers);
    long least = Math.max(minCount, (exact.rows() + MAX_BINS - 1) / MAX_BINS);
    float[] bins = exact.binValues(least);
    float[] binned = numbers.clone();
    for (int row = 0; row < binned.length; row++) {
      if (!Float.isNaN(binned[row])) {
        binned[row] = bins[Arrays.binarySearch(exact.values, binned[row] + 0f)];
      }
    }
    return binned;
  }

  /** Returns, for each of the values, the value of its bin. */
  private float[] binValues(long minCount) {
    float[] bins = new float[values.length];
    Arrays.fill(bins, Float.NaN);
    int first = 0;
    long rows = 0;
    for (int last = 0; last < values.length; last++) {
      boolean isFrequent = counts[last] >= minCount;
      first = isFrequent ? last : first;
      rows = counts[last] + (isFrequent ? 0 : rows);
      if (rows >= minCount) {
        Arrays.fill(bins, first, last + 1, gridValue(first, last, rows));
        first = last + 1;
        rows = 0;
      }
    }
    joinNearest(bins);
    return bins;
  }

  private float gridValue(int first, int last, long rows) {
    int middle = first;
    for (long passed = counts[first]; 2 * passed < rows; passed += counts[middle]) {
      middle++;
    }
    double median = values[middle];
    // A bin in a long tail is far wider than its median is large.
    double width = Math.min((double) values[last] - values[first], Math.abs(median));
    if (width == 0) {
      return values[middle];
    }
    double step = Math.scalb(1.0, Math.getExponent(width) - 1);
    double lowest = Math.ceil(values[first] / step);
    double highest = Math.floor(values[last] / step);
    return (float) (step * Math.max(lowest, Math.min(highest, Math.rint(median / step))));
  }

  /** Gives each value that is in no bin the nearer of the bins around it. */
  private void joinNearest(float[] bins) {
    float[] below = bins.clone();
    for (int i = 1; i < bins.length; i++) {
      below[i] = Float.isNaN(below[i]) ? below[i - 1] : below[i];
    }
    float above = Float.NaN;
    for (int i = bins.length - 1; i >= 0; i--) {
      if (Float.isNaN(bins[i])) {
        boolean isAboveNearer = Float.isNaN(below[i]) || above - values[i] < values[i] - below[i];
        bins[i] = isAboveNearer ? above : below[i];
      } else {
        above = bins[i];
      }
    }
  }
}
