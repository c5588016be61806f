package dev.starling.measure;

import java.util.Arrays;

/**
 * Log-linear histogram of the age of information in nanoseconds, with 32 buckets per power of two
 * and a resolution of about a microsecond. Uses constant memory. Not thread-safe.
 */
public final class AgeHistogram {
  /** The finest resolution is 2^10 ns. */
  private static final int UNIT_BITS = 10;

  private static final int SUB_BITS = 5;
  private static final int SUBS = 1 << SUB_BITS;
  private static final int BUCKETS = (Long.SIZE - UNIT_BITS - SUB_BITS) * SUBS;

  private final long[] counts = new long[BUCKETS];
  private double sum;
  private long total;
  private long max;

  /** Records the non-negative age {@code ageNs}, {@code times} times. */
  public void add(long ageNs, long times) {
    counts[bucketOf(ageNs)] += times;
    sum += (double) ageNs * times;
    total += times;
    max = Math.max(max, ageNs);
  }

  public void add(AgeHistogram other) {
    for (int i = 0; i < BUCKETS; i++) {
      counts[i] += other.counts[i];
    }
    sum += other.sum;
    total += other.total;
    max = Math.max(max, other.max);
  }

  /** Merges another histogram, given by its {@link #counts}, {@link #sum} and {@link #max}. */
  public void add(long[] others, double othersSum, long othersMax) {
    for (int i = 0; i < others.length; i++) {
      counts[i] += others[i];
      total += others[i];
    }
    sum += othersSum;
    max = Math.max(max, othersMax);
  }

  /** Returns the bucket counts, up to the last non-empty bucket. */
  long[] counts() {
    return Arrays.copyOf(counts, total == 0 ? 0 : bucketOf(max) + 1);
  }

  double sum() {
    return sum;
  }

  long total() {
    return total;
  }

  void clear() {
    Arrays.fill(counts, 0);
    sum = 0;
    total = 0;
    max = 0;
  }

  /** Returns the mean; NaN if empty. */
  public double mean() {
    return sum / total;
  }

  public long max() {
    return max;
  }

  /** Returns the midpoint of the bucket that contains the {@code q}-quantile; NaN if empty. */
  public double quantile(double q) {
    if (total == 0) {
      return Double.NaN;
    }
    double wanted = q * total;
    long passed = 0;
    for (int i = 0; i < BUCKETS; i++) {
      passed += counts[i];
      if (passed >= wanted) {
        return Math.min((double) max, (startOf(i) + startOf(i + 1)) / 2.0);
      }
    }
    return max;
  }

  /**
   * Returns the fraction of the values in each of {@code bins} equal bins over [0, {@code
   * widthNs}·bins). Values are assumed uniform within a bucket, and the last bin includes the
   * overflow.
   */
  public double[] shares(double widthNs, int bins) {
    double[] shares = new double[bins];
    for (int i = 0; i < BUCKETS; i++) {
      if (counts[i] > 0) {
        spread((double) counts[i] / total, startOf(i), startOf(i + 1), widthNs, shares);
      }
    }
    return shares;
  }

  private static void spread(
      double share, double start, double end, double width, double[] shares) {
    int first = Math.min(shares.length - 1, (int) (start / width));
    int last = Math.min(shares.length - 1, (int) (end / width));
    for (int bin = first; bin <= last; bin++) {
      double from = Math.max(start, bin * width);
      double to = bin == shares.length - 1 ? end : Math.min(end, (bin + 1) * width);
      shares[bin] += share * Math.max(0, to - from) / (end - start);
    }
  }

  private static int bucketOf(long ageNs) {
    long units = ageNs >>> UNIT_BITS;
    if (units < SUBS) {
      return (int) units;
    }
    int octave = Long.SIZE - 1 - SUB_BITS - Long.numberOfLeadingZeros(units);
    return (octave + 1) * SUBS + (int) (units >>> octave) - SUBS;
  }

  private static double startOf(int bucket) {
    int octave = Math.max(0, bucket / SUBS - 1);
    long units = bucket < SUBS ? bucket : SUBS + bucket % SUBS;
    return StrictMath.scalb((double) units, octave + UNIT_BITS);
  }
}
