package dev.starling.measure;

/**
 * Serializable, mergeable counts of the age of information. Times are in nanoseconds. Immutable by
 * convention: the array is not copied.
 *
 * @param intervalNs time between two grid rows
 * @param counts pairs over all rows, per {@link AgeHistogram} bucket
 * @param sum sum of their ages
 * @param max maximum of their ages
 * @param ownSum sum of the ages of each origin's newest update at the origin itself, each row
 *     weighted by the node's fraction of its pairs
 * @param ownCount number of terms in {@code ownSum}, with the same weights
 * @param latestSum sum of the ages in the latest row
 * @param latestCount number of pairs in {@code latestSum}
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record AgeCounts(
    long intervalNs,
    long[] counts,
    double sum,
    long max,
    double ownSum,
    double ownCount,
    double latestSum,
    long latestCount) {
  static final AgeCounts NONE = new AgeCounts(0, new long[0], 0, 0, 0, 0, 0, 0);

  /** The plotted histogram extends to this quantile and has at most {@link #BINS} bins. */
  private static final double PICTURED = 0.995;

  private static final int BINS = 40;

  AgeCounts plus(AgeCounts other) {
    AgeHistogram all = histogram();
    all.add(other.counts, other.sum, other.max);
    return new AgeCounts(
        Math.max(intervalNs, other.intervalNs),
        all.counts(),
        all.sum(),
        all.max(),
        ownSum + other.ownSum,
        ownCount + other.ownCount,
        latestSum + other.latestSum,
        latestCount + other.latestCount);
  }

  /** Returns a copy without the latest row, for when that row is outdated. */
  AgeCounts withoutLatest() {
    return new AgeCounts(intervalNs, counts, sum, max, ownSum, ownCount, 0, 0);
  }

  AgeSummary summary() {
    AgeHistogram ages = histogram();
    double pictured = ages.quantile(PICTURED);
    // Bins finer than the sampling resolution would show artefacts of the grid.
    double finestNs = Math.min((double) intervalNs, ownSum / ownCount);
    double binNs = pictured > 0 ? roundedUp(Math.max(pictured / BINS, finestNs)) : 0;
    return new AgeSummary(
        ages.mean(),
        ownSum / ownCount,
        ages.quantile(0.5),
        ages.quantile(0.99),
        ages.mean() >= 0 ? ages.max() : Double.NaN,
        latestSum / latestCount,
        binNs,
        binNs > 0 ? ages.shares(binNs, (int) Math.ceil(pictured / binNs)) : new double[0]);
  }

  private AgeHistogram histogram() {
    AgeHistogram all = new AgeHistogram();
    all.add(counts, sum, max);
    return all;
  }

  /** Rounds up to 1, 2 or 5 times a power of ten. */
  private static double roundedUp(double value) {
    double decade = StrictMath.pow(10, Math.floor(StrictMath.log10(value)));
    double digits = value / decade;
    return decade * (digits <= 1 ? 1 : digits <= 2 ? 2 : digits <= 5 ? 5 : 10);
  }
}
