package dev.starling.measure;

import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * Histogram of how long after their deadlines events ran, since the clocks started. The non-empty
 * buckets travel, because percentiles of single nodes cannot be merged. Immutable by agreement: the
 * arrays are not copied.
 *
 * @param bucketsNs upper bound of each non-empty bucket, ascending
 * @param counts events in each bucket
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Lateness(long[] bucketsNs, long[] counts) {
  /** Nothing ran. */
  public static final Lateness NONE = new Lateness(new long[0], new long[0]);

  public Lateness {
    if (bucketsNs.length != counts.length) {
      throw new IllegalArgumentException(
          "%d buckets need as many counts, got %d".formatted(bucketsNs.length, counts.length));
    }
  }

  /** Copies the non-empty buckets of a histogram in nanoseconds. */
  public static Lateness of(Histogram lateNs) {
    SortedMap<Long, Long> buckets = new TreeMap<>();
    for (HistogramIterationValue bucket : lateNs.recordedValues()) {
      buckets.put(bucket.getValueIteratedTo(), bucket.getCountAtValueIteratedTo());
    }
    return ofBuckets(buckets);
  }

  /** Returns the histogram of the events of both. */
  public Lateness plus(Lateness other) {
    SortedMap<Long, Long> buckets = new TreeMap<>();
    addTo(buckets);
    other.addTo(buckets);
    return ofBuckets(buckets);
  }

  /** Returns the median; 0 without events. */
  public long p50Ns() {
    return percentileNs(50);
  }

  /** Returns the 99th percentile; 0 without events. */
  public long p99Ns() {
    return percentileNs(99);
  }

  /** Returns the maximum; 0 without events. */
  public long maxNs() {
    return percentileNs(100);
  }

  /** Uses the nearest-rank definition, as HdrHistogram does. */
  private long percentileNs(int percent) {
    long total = Arrays.stream(counts).sum();
    long seen = 0;
    for (int i = 0; i < counts.length; i++) {
      seen += counts[i];
      if (100 * seen >= percent * total) {
        return bucketsNs[i];
      }
    }
    return 0;
  }

  private void addTo(Map<Long, Long> buckets) {
    for (int i = 0; i < counts.length; i++) {
      buckets.merge(bucketsNs[i], counts[i], Long::sum);
    }
  }

  private static Lateness ofBuckets(SortedMap<Long, Long> buckets) {
    return new Lateness(
        buckets.keySet().stream().mapToLong(Long::longValue).toArray(),
        buckets.values().stream().mapToLong(Long::longValue).toArray());
  }
}
