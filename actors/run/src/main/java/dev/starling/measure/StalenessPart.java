package dev.starling.measure;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * One node's exact staleness measurements, for the pairs whose holders it hosts. If the nodes cover
 * the same rows, their parts add up to the {@link StalenessSummary} of a single node with all
 * learners. If one node dropped a row, the other nodes' pairs still count, weighted by their
 * fraction of the row. Nodes share origins and rows and so are not independent; the standard error
 * is therefore computed from the merged rows, not pooled over nodes.
 *
 * <p>Only {@code worstHolder} is approximate, because it needs each row's maximum over the holders
 * of all nodes. Rows held entirely by one node all count. The others are represented by the sample
 * in {@link RowMaxima}: 32 to 64 rows spread evenly over the window, or fewer with more than 128
 * origins.
 *
 * <p>Immutable.
 *
 * @param learners n
 * @param batches batch sums of the rows since the end of the burn-in
 * @param versionSum sum over those rows of the staleness in versions, that is, in updates as
 *     configured
 * @param dropped rows since then that were never completed, weighted by the node's fraction of
 *     their pairs
 * @param histogram staleness over rows and pairs: exact below {@value #EXACT_BELOW} updates, with
 *     one overflow bucket
 * @param worstRows number of rows whose pairs were all on this node
 * @param worstSum sum over those rows of the worst holder's staleness, averaged over origins
 * @param worst the sampled maxima of the other rows
 * @param holders per holder, the sum of its mean staleness in each row
 * @param origins per origin, the sum of its mean staleness in each row
 * @param ages age of information
 * @param latest the histogram of the latest joined row
 * @param latestSum total staleness of the pairs in that row
 * @param neverHeard pairs in that row whose holder has never heard of the origin
 * @param sum the total over all rows since the start
 */
@RecordBuilder
public record StalenessPart(
    int learners,
    BatchSums batches,
    double versionSum,
    double dropped,
    BucketCounts histogram,
    long worstRows,
    double worstSum,
    RowMaxima worst,
    LearnerSums holders,
    LearnerSums origins,
    AgeCounts ages,
    BucketCounts latest,
    long latestSum,
    long neverHeard,
    StalenessSum sum) {
  /** The part with no measurements. */
  public static final StalenessPart NONE =
      new StalenessPart(
          0,
          BatchSums.NONE,
          0,
          0,
          BucketCounts.NONE,
          0,
          0,
          RowMaxima.NONE,
          LearnerSums.NONE,
          LearnerSums.NONE,
          AgeCounts.NONE,
          BucketCounts.NONE,
          0,
          0,
          StalenessSum.NONE);

  static final int EXACT_BELOW = 4096;
  private static final int PICTURED = 40;

  /** Merges the measurements of two nodes. */
  public StalenessPart plus(StalenessPart other) {

    return new StalenessPart(
        Math.max(learners, other.learners),
        batches.plus(other.batches),
        versionSum + other.versionSum,
        dropped + other.dropped,
        histogram.plus(other.histogram),
        worstRows + other.worstRows,
        worstSum + other.worstSum,
        worst.plus(other.worst),
        holders.plus(other.holders),
        origins.plus(other.origins),
        ages.plus(other.ages),
        latest.plus(other.latest),
        latestSum + other.latestSum,
        neverHeard + other.neverHeard,
        sum.plus(other.sum));
  }

  /** Returns a copy without the latest row, for a node that has left. */
  public StalenessPart withoutLatest() {
    return StalenessPartBuilder.builder(this)
        .ages(ages.withoutLatest())
        .latest(BucketCounts.NONE)
        .latestSum(0)
        .neverHeard(0)
        .build();
  }

  /** Returns each learner's mean staleness as a holder; NaN for learners on other nodes. */
  public double[] byHolder() {
    return holders.means(learners);
  }

  /** Returns the summary statistics of all pairs in this part. */
  public StalenessSummary summary() {

    long rows = Math.round(batches.rows());
    return new StalenessSummary(
        rows,
        (long) Math.ceil(dropped),
        rows * ages.intervalNs(),
        batches.mean(),
        versionSum / batches.rows(),
        batches.standardError(),
        quantile(histogram, 0.5),
        quantile(histogram, 0.99),
        histogram.max(),
        worstHolder(),
        1 - (double) neverHeard / latest.total(),
        byHolder(),
        origins.means(learners),
        (double) latestSum / latest.total(),
        quantile(latest, 0.99),
        latest.max(),
        neverHeard,
        ages.summary(),
        shares());
  }

  /** Combines the single-node rows with the sampled rows, which stand for all multi-node rows. */
  private double worstHolder() {
    double kept = worst.mean();
    double others = Math.max(0, batches.rows() - worstRows);
    return worstRows == 0
        ? kept
        : Double.isNaN(kept)
            ? worstSum / worstRows
            : (worstSum + kept * others) / (worstRows + others);
  }

  private static double quantile(BucketCounts staleness, double q) {
    return staleness.quantile(
        q, bucket -> bucket < EXACT_BELOW ? bucket : (double) staleness.max());
  }

  private double[] shares() {
    long[] counts = histogram.counts();
    long total = histogram.total();
    double[] shares = new double[Math.min(PICTURED, counts.length)];
    for (int i = 0; i < counts.length; i++) {
      shares[Math.min(i, shares.length - 1)] += (double) counts[i] / total;
    }
    return shares;
  }
}
