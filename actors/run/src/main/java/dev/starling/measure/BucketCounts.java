package dev.starling.measure;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * A serializable, mergeable snapshot of a {@link BucketAccumulator}. Immutable by convention: the
 * array is not copied.
 *
 * @param counts values per bucket, up to the last non-empty one
 * @param max the largest value; 0 if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record BucketCounts(long[] counts, long max) {
  static final BucketCounts NONE = new BucketCounts(new long[0], 0);

  BucketCounts plus(BucketCounts other) {
    long[] both = Arrays.copyOf(counts, Math.max(counts.length, other.counts.length));
    for (int i = 0; i < other.counts.length; i++) {
      both[i] += other.counts[i];
    }
    return new BucketCounts(both, Math.max(max, other.max));
  }

  long total() {
    return Arrays.stream(counts).sum();
  }

  /** Returns the value of the bucket that contains the {@code q}-quantile; NaN if empty. */
  double quantile(double q, IntToDoubleFunction valueOfBucket) {
    double wanted = q * total();
    long passed = 0;
    for (int i = 0; i < counts.length; i++) {
      passed += counts[i];
      if (passed >= wanted) {
        return valueOfBucket.applyAsDouble(i);
      }
    }
    return Double.NaN;
  }
}
