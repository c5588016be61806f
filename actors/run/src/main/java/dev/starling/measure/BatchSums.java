package dev.starling.measure;

/**
 * A serializable, mergeable snapshot of {@link RowBatches}. Immutable by convention: the arrays are
 * not copied.
 *
 * @param from index of the first row
 * @param span number of rows from the first to the latest
 * @param length rows per batch
 * @param sums per batch, the sum of its rows' means over all pairs, counting only the known pairs
 * @param weights per batch, its number of rows, each weighted by the known fraction of its pairs
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record BatchSums(long from, long span, long length, double[] sums, double[] weights) {
  /** The empty snapshot. */
  static final BatchSums NONE = new BatchSums(0, 0, 1, new double[0], new double[0]);

  /** Returns the number of rows, each weighted by the known fraction of its pairs. */
  public double rows() {
    double rows = 0;
    for (double weight : weights) {
      rows += weight;
    }
    return rows;
  }

  /** Returns the weighted mean; NaN if there are no rows. */
  double mean() {
    double sum = 0;
    for (double batch : sums) {
      sum += batch;
    }
    return sum / rows();
  }

  /** Returns the batch-means standard error over the completed batches; NaN with fewer than two. */
  double standardError() {
    int over = 0;
    double mean = 0;
    for (int i = 0; i < sums.length; i++) {
      if (counts(i)) {
        mean += sums[i] / weights[i];
        over++;
      }
    }
    if (over < 2) {
      return Double.NaN;
    }
    mean /= over;
    double squares = 0;
    for (int i = 0; i < sums.length; i++) {
      if (counts(i)) {
        double apart = sums[i] / weights[i] - mean;
        squares += apart * apart;
      }
    }
    return Math.sqrt(squares / (over - 1) / over);
  }

  /** Merges two snapshots, as if one node had seen all their rows. */
  BatchSums plus(BatchSums other) {
    if (span == 0 || other.span == 0) {
      return span == 0 ? other : this;
    }
    RowBatches all = new RowBatches(Math.min(from, other.from));
    all.add(this);
    all.add(other);
    return all.snapshot();
  }

  private boolean counts(int batch) {
    return (batch + 1) * length <= span && weights[batch] > 0;
  }
}
