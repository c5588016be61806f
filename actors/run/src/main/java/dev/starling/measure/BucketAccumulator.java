package dev.starling.measure;

import java.util.Arrays;

/** Fills a histogram without allocating. The caller defines the buckets. Not thread-safe. */
final class BucketAccumulator {
  private final long[] counts;
  private int used;
  private long max;

  BucketAccumulator(int buckets) {
    counts = new long[buckets];
  }

  /** Records {@code value}, which lies in {@code bucket}; {@code times} must be above 0. */
  void add(int bucket, long value, long times) {
    counts[bucket] += times;
    used = Math.max(used, bucket + 1);
    max = Math.max(max, value);
  }

  void add(BucketAccumulator other) {
    for (int i = 0; i < other.used; i++) {
      counts[i] += other.counts[i];
    }
    used = Math.max(used, other.used);
    max = Math.max(max, other.max);
  }

  void clear() {
    Arrays.fill(counts, 0, used, 0);
    used = 0;
    max = 0;
  }

  BucketCounts snapshot() {
    return new BucketCounts(Arrays.copyOf(counts, used), max);
  }
}
