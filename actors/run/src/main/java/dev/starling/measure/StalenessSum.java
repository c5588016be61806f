package dev.starling.measure;

/**
 * Running total of the mean staleness of all rows that a grid has joined, including the burn-in.
 * The difference of two totals gives the mean over the time between them, and the totals of several
 * nodes add up. Immutable.
 *
 * @param rows joined rows that had a pair, each weighted by the node's fraction of its pairs
 * @param updates sum of those rows' mean staleness, with the same weights
 * @param versions that sum in updates as configured; above {@code updates} if the nodes'
 *     controllers lengthened the updates
 */
public record StalenessSum(double rows, double updates, double versions) {
  /** The total of no rows. */
  public static final StalenessSum NONE = new StalenessSum(0, 0, 0);

  /**
   * Returns the mean staleness in updates of the rows since {@code earlier}; NaN if there are none.
   */
  public double meanSince(StalenessSum earlier) {
    return (updates - earlier.updates) / (rows - earlier.rows);
  }

  /** Returns {@link #meanSince} in updates as configured. */
  public double meanVersionsSince(StalenessSum earlier) {
    return (versions - earlier.versions) / (rows - earlier.rows);
  }

  StalenessSum plus(StalenessSum other) {
    return new StalenessSum(rows + other.rows, updates + other.updates, versions + other.versions);
  }
}
