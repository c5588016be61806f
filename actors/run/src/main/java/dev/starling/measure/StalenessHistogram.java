package dev.starling.measure;

import java.util.Arrays;

/**
 * Histogram of staleness in whole updates: exact below {@value #EXACT_BELOW}, with one overflow
 * bucket for which only the maximum is kept. Not thread-safe.
 */
final class StalenessHistogram {
  private static final int EXACT_BELOW = 4096;

  private final long[] counts = new long[EXACT_BELOW + 1];
  private long total;
  private long max;

  /** Records {@code staleness} {@code times} times; {@code times} must be above 0. */
  void add(long staleness, long times) {
    counts[(int) Math.min(staleness, EXACT_BELOW)] += times;
    total += times;
    max = Math.max(max, staleness);
  }

  void add(StalenessHistogram other) {
    for (int i = 0; i < counts.length; i++) {
      counts[i] += other.counts[i];
    }
    total += other.total;
    max = Math.max(max, other.max);
  }

  /** Merges another histogram, given by its {@link #counts} and maximum. */
  void add(long[] others, long othersMax) {
    for (int i = 0; i < others.length; i++) {
      counts[i] += others[i];
      total += others[i];
    }
    max = Math.max(max, othersMax);
  }

  /** Returns the counts of 0, 1, 2, …, up to the last non-empty bucket. */
  long[] counts() {
    return Arrays.copyOf(counts, total == 0 ? 0 : (int) Math.min(max, EXACT_BELOW) + 1);
  }

  void clear() {
    Arrays.fill(counts, 0);
    total = 0;
    max = 0;
  }

  long max() {
    return max;
  }

  /**
   * Returns the fraction of values at 0, 1, 2, … updates, up to the maximum, in at most {@code
   * most} bins. The last bin includes the overflow. Empty if there are no values.
   */
  double[] shares(int most) {
    double[] shares = new double[total == 0 ? 0 : (int) Math.min(most, max + 1)];
    for (int i = 0; i < counts.length && shares.length > 0; i++) {
      shares[Math.min(i, shares.length - 1)] += (double) counts[i] / total;
    }
    return shares;
  }

  /**
   * Returns the smallest staleness that a fraction {@code q} of the values does not exceed.
   *
   * @return NaN if there are no values
   */
  double quantile(double q) {
    if (total == 0) {
      return Double.NaN;
    }
    double wanted = q * total;
    long passed = 0;
    for (int i = 0; i < EXACT_BELOW; i++) {
      passed += counts[i];
      if (passed >= wanted) {
        return i;
      }
    }
    return max;
  }
}
