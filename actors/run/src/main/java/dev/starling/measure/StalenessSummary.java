package dev.starling.measure;

/**
 * Exact staleness S, in updates, over a measurement window and over the ordered pairs of live
 * learners i ≠ j, where i is a tracked origin and j a holder. Until a row is complete, counts are 0
 * and all other figures are NaN.
 *
 * @param rows complete grid rows in the window
 * @param rowsDropped rows in the window that some learner never completed; in a cluster, the sum of
 *     the nodes' fractions
 * @param windowNs time that the rows cover, in nanoseconds
 * @param mean average of S over time and pairs
 * @param meanVersions the mean in updates as configured; above {@code mean} if the nodes'
 *     controllers lengthened the updates
 * @param standardError standard error of the mean, by batch means; optimistic for a short window
 * @param p50 median over rows and pairs
 * @param p99 99th percentile over rows and pairs
 * @param max maximum over rows and pairs
 * @param worstHolder time average of the maximum of S over j, averaged over the origins i; in a
 *     cluster, estimated from the rows that {@link RowMaxima} keeps
 * @param coverage fraction of the pairs (i, j) in the last row in which j had heard of i; if j had
 *     not, S is the number of all of i's updates
 * @param byHolder mean S of each learner as holder j; NaN if it was not live
 * @param byOrigin mean S of each learner as origin i; NaN if it is not tracked or not live
 * @param latestMean mean of the last row
 * @param latestP99 99th percentile of the last row
 * @param latestMax maximum of the last row
 * @param neverHeard pairs in the last row in which the holder had never heard of the origin
 * @param age age of information, over the pairs in which the holder had heard of the origin
 * @param shares fraction of the samples with staleness 0, 1, 2, …; the last bin includes the
 *     overflow; empty until a row is complete
 */
public record StalenessSummary(
    long rows,
    long rowsDropped,
    long windowNs,
    double mean,
    double meanVersions,
    double standardError,
    double p50,
    double p99,
    long max,
    double worstHolder,
    double coverage,
    double[] byHolder,
    double[] byOrigin,
    double latestMean,
    double latestP99,
    long latestMax,
    long neverHeard,
    AgeSummary age,
    double[] shares) {}
