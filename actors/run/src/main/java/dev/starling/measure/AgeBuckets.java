package dev.starling.measure;

/**
 * Log-linear buckets for the age of information in nanoseconds, with 32 buckets per power of two
 * and a resolution of about a microsecond.
 */
final class AgeBuckets {
  /** The finest resolution is 2^10 ns. */
  private static final int UNIT_BITS = 10;

  private static final int SUB_BITS = 5;
  private static final int SUBS = 1 << SUB_BITS;
  static final int COUNT = (Long.SIZE - UNIT_BITS - SUB_BITS) * SUBS;

  private AgeBuckets() {}

  /** Returns the midpoint of the bucket that contains the {@code q}-quantile; NaN if empty. */
  static double quantile(BucketCounts ages, double q) {
    return ages.quantile(
        q, i -> Math.min((double) ages.max(), (startOf(i) + startOf(i + 1)) / 2.0));
  }

  /**
   * Returns the fraction of the values in each of {@code bins} equal bins over [0, {@code
   * widthNs}·bins). Values are assumed uniform within a bucket, and the last bin includes the
   * overflow.
   */
  static double[] shares(BucketCounts ages, double widthNs, int bins) {
    long[] counts = ages.counts();
    long total = ages.total();
    double[] shares = new double[bins];
    for (int i = 0; i < counts.length; i++) {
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

  static int bucketOf(long ageNs) {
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
