package dev.starling.measure;

/**
 * Accumulates the age of information over grid rows, using the origins' {@link UpdateHistory}.
 * Within a row, a pair's age is determined by its origin and its staleness, so pairs that agree in
 * both can be added in one call; each call costs one binary search in the history. Not thread-safe.
 */
final class AgeAccumulator {
  private final UpdateHistory history;
  private final long intervalNs;
  private final BucketAccumulator ages = new BucketAccumulator(AgeBuckets.COUNT);
  private final BucketAccumulator row = new BucketAccumulator(AgeBuckets.COUNT);
  private double sum;
  private double rowSum;
  private double ownSum;
  private double ownCount;
  private double rowOwnSum;
  private long rowOwnCount;

  AgeAccumulator(UpdateHistory history, long intervalNs) {
    this.history = history;
    this.intervalNs = intervalNs;
  }

  void beginRow() {
    row.clear();
    rowSum = 0;
    rowOwnSum = 0;
    rowOwnCount = 0;
  }

  /**
   * Records that {@code holders} learners in the latest row know {@code version} of the origin in
   * {@code column}.
   */
  void add(int column, long version, long holders) {
    long ageNs = ageNs(column, version);
    row.add(AgeBuckets.bucketOf(ageNs), ageNs, holders);
    rowSum += (double) ageNs * holders;
  }

  /** Records that the origin itself is at {@code version}. */
  void addOwn(int column, long version) {
    rowOwnSum += ageNs(column, version);
    rowOwnCount++;
  }

  /**
   * Adds the latest row to the totals.
   *
   * @param share the fraction of the row's pairs held by this node; it weights the origins' own
   *     ages, which every node sees in full
   */
  void count(double share) {
    ages.add(row);
    sum += rowSum;
    ownSum += rowOwnSum * share;
    ownCount += rowOwnCount * share;
  }

  /** Returns a snapshot of the totals and the latest row. */
  AgeCounts counts() {
    return new AgeCounts(
        intervalNs, ages.snapshot(), sum, ownSum, ownCount, rowSum, row.snapshot().total());
  }

  private long ageNs(int column, long version) {
    return Math.max(0, (long) (history.age(column, version) * intervalNs));
  }
}
