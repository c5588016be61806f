package dev.starling.measure;

/**
 * Serializable, mergeable counts of the age of information. Times are in nanoseconds.
 *
 * @param intervalNs time between two grid rows
 * @param ages pairs over all rows, in {@link AgeBuckets}
 * @param sum sum of their ages
 * @param ownSum sum of the ages of each origin's newest update at the origin itself, each row
 *     weighted by the node's fraction of its pairs
 * @param ownCount number of terms in {@code ownSum}, with the same weights
 * @param latestSum sum of the ages in the latest row
 * @param latestCount number of pairs in {@code latestSum}
 */
public record AgeCounts(
    long intervalNs,
    BucketCounts ages,
    double sum,
    double ownSum,
    double ownCount,
    double latestSum,
    long latestCount) {
  static final AgeCounts NONE = new AgeCounts(0, BucketCounts.NONE, 0, 0, 0, 0, 0);

  /** The plotted histogram extends to this quantile and has at most {@link #BINS} bins. */
  private static final double PICTURED = 0.995;

  private static final int BINS = 40;

  AgeCounts plus(AgeCounts other) {

    return new AgeCounts(
        Math.max(intervalNs, other.intervalNs),
        ages.plus(other.ages),
        sum + other.sum,
        ownSum + other.ownSum,
        ownCount + other.ownCount,
        latestSum + other.latestSum,
        latestCount + other.latestCount);
  }

  /** Returns a copy without the latest row, for when that row is outdated. */
  AgeCounts withoutLatest() {
    return new AgeCounts(intervalNs, ages, sum, ownSum, ownCount, 0, 0);
  }

  AgeSummary summary() {
    double mean = sum / ages.total();
    double pictured = AgeBuckets.quantile(ages, PICTURED);
    // Bins finer than the sampling resolution would show artefacts of the grid.
    double finestNs = Math.min((double) intervalNs, ownSum / ownCount);
    double binNs = pictured > 0 ? roundedUp(Math.max(pictured / BINS, finestNs)) : 0;
    return new AgeSummary(
        mean,
        ownSum / ownCount,
        AgeBuckets.quantile(ages, 0.5),
        AgeBuckets.quantile(ages, 0.99),
        mean >= 0 ? ages.max() : Double.NaN,
        latestSum / latestCount,
        binNs,
        binNs > 0
            ? AgeBuckets.shares(ages, binNs, (int) Math.ceil(pictured / binNs))
            : new double[0]);
  }

  /** Rounds up to 1, 2 or 5 times a power of ten. */
  private static double roundedUp(double value) {
    double decade = StrictMath.pow(10, Math.floor(StrictMath.log10(value)));
    double digits = value / decade;
    return decade * (digits <= 1 ? 1 : digits <= 2 ? 2 : digits <= 5 ? 5 : 10);
  }
}
