package dev.starling.measure;

import java.util.Arrays;

/**
 * Mean of an autocorrelated series of rows, and its standard error by batch means (Law and Kelton,
 * "Simulation Modeling and Analysis", §9.5): consecutive rows are grouped into batches long enough
 * for their means to be nearly independent. Between {@value #LEAST_BATCHES} and twice as many
 * batches are kept; when all are full, adjacent batches merge and the batch length doubles, so
 * memory is constant.
 *
 * <p>Each row has a sum and a weight. A node that holds only some of a row's pairs passes their sum
 * divided by the row's total number of pairs, and their fraction as the weight. Batches are aligned
 * by row index, so the batches of several nodes add up to those of a single node with all pairs.
 * Not thread-safe.
 */
final class RowBatches {
  private static final int LEAST_BATCHES = 20;
  private static final int MOST_BATCHES = 2 * LEAST_BATCHES;

  private final double[] sums = new double[MOST_BATCHES];
  private final double[] weights = new double[MOST_BATCHES];
  private final long from;
  private long length = 1;
  private long span;

  /**
   * @param from index of the first row that may be added
   */
  RowBatches(long from) {
    this.from = from;
  }

  /** Adds row {@code index}, which must be at least {@code from}. */
  void add(long index, double sum, double weight) {
    long offset = index - from;
    makeRoomFor(offset);
    sums[(int) (offset / length)] += sum;
    weights[(int) (offset / length)] += weight;
    span = Math.max(span, offset + 1);
    if (span == length * MOST_BATCHES) {
      joinNeighbours();
    }
  }

  /**
   * Merges a snapshot. If its batches start later, each goes to the batch that contains its
   * midpoint.
   */
  void add(BatchSums others) {
    long shift = others.from() - from;
    while (length < others.length()) {
      joinNeighbours();
    }
    for (int i = 0; i < others.sums().length; i++) {
      if (others.weights()[i] > 0) {
        long offset = shift + i * others.length() + (shift == 0 ? 0 : others.length() / 2);
        makeRoomFor(offset);
        sums[(int) (offset / length)] += others.sums()[i];
        weights[(int) (offset / length)] += others.weights()[i];
      }
    }
    span = Math.max(span, shift + others.span());
    while (span >= length * MOST_BATCHES) {
      joinNeighbours();
    }
  }

  BatchSums snapshot() {
    int used = (int) ((span + length - 1) / length);
    return new BatchSums(
        from, span, length, Arrays.copyOf(sums, used), Arrays.copyOf(weights, used));
  }

  private void makeRoomFor(long offset) {
    while (offset >= length * MOST_BATCHES) {
      joinNeighbours();
    }
  }

  private void joinNeighbours() {
    for (int i = 0; i < LEAST_BATCHES; i++) {
      sums[i] = sums[2 * i] + sums[2 * i + 1];
      weights[i] = weights[2 * i] + weights[2 * i + 1];
    }
    Arrays.fill(sums, LEAST_BATCHES, MOST_BATCHES, 0);
    Arrays.fill(weights, LEAST_BATCHES, MOST_BATCHES, 0);
    length *= 2;
  }
}
