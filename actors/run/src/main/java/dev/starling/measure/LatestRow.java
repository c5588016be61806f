package dev.starling.measure;

/**
 * Staleness statistics of a node's latest joined row; serializable and mergeable across nodes.
 * Immutable by convention: the array is not copied.
 *
 * @param counts number of pairs per staleness value
 * @param max maximum staleness
 * @param sum total staleness of all pairs
 * @param pairs number of pairs
 * @param neverHeard pairs in which the holder has never heard of the origin
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record LatestRow(long[] counts, long max, long sum, long pairs, long neverHeard) {
  static final LatestRow NONE = new LatestRow(new long[0], 0, 0, 0, 0);

  LatestRow plus(LatestRow other) {
    StalenessHistogram all = histogram();
    all.add(other.counts, other.max);
    return new LatestRow(
        all.counts(),
        all.max(),
        sum + other.sum,
        pairs + other.pairs,
        neverHeard + other.neverHeard);
  }

  double mean() {
    return (double) sum / pairs;
  }

  /** Returns the fraction of pairs in which the holder has heard of the origin. */
  double coverage() {
    return 1 - (double) neverHeard / pairs;
  }

  double quantile(double share) {
    return histogram().quantile(share);
  }

  private StalenessHistogram histogram() {
    StalenessHistogram all = new StalenessHistogram();
    all.add(counts, max);
    return all;
  }
}
