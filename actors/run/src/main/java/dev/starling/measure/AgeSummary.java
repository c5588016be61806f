package dev.starling.measure;

/**
 * Age of information over a measurement window: the time since origin i made the newest update that
 * holder j knows of, over the pairs in which j has heard of i. The age is the propagation delay T
 * from i to j, plus the time for which that update had been i's newest, which is measured at i.
 * Hence mean − atOrigin = E[T]. On the complete graph E[T] = H(n−1)/λ for any distribution of
 * update times, because T does not depend on them. Times are in nanoseconds, and NaN until a row is
 * complete.
 *
 * @param mean mean over rows and pairs
 * @param atOrigin mean age of an origin's newest update at the origin itself
 * @param p50 median over rows and pairs
 * @param p99 99th percentile over rows and pairs
 * @param max maximum over rows and pairs
 * @param latestMean mean of the last row
 * @param binNs bin width of {@code shares}; 0 if there are no bins
 * @param shares fraction of the pairs in each age bin, starting at 0; the last bin includes the
 *     overflow
 */
public record AgeSummary(
    double mean,
    double atOrigin,
    double p50,
    double p99,
    double max,
    double latestMean,
    double binNs,
    double[] shares) {

  /** Returns the measured E[T] in nanoseconds: the mean propagation delay from origin to holder. */
  public double travelled() {
    return mean - atOrigin;
  }
}
