package dev.starling.topology;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Adjacency lists in compressed sparse row (CSR) form: the sorted neighbours of learner i occupy
 * positions {@code starts[i]} to {@code starts[i + 1]} of one array. Immutable.
 */
final class EdgeTable {
  private final int[] starts;
  private final int[] neighbours;

  /** Null if all weights are 1. */
  private final double[] weights;

  /** Takes ownership of the arrays. */
  EdgeTable(int[] starts, int[] neighbours, double[] weights) {
    this.starts = starts;
    this.neighbours = neighbours;
    this.weights = weights;
  }

  int size() {
    return starts.length - 1;
  }

  int degree(int learner) {
    CompleteTopology.checkIndex("learner", learner, size());
    return starts[learner + 1] - starts[learner];
  }

  int neighbour(int learner, int index) {
    CompleteTopology.checkIndex("neighbour", index, degree(learner));
    return neighbours[starts[learner] + index];
  }

  int[] neighbours(int learner) {
    return Arrays.copyOfRange(neighbours, starts[learner], starts[learner + 1]);
  }

  double weight(int learner, int index) {
    return weights == null ? 1 : weights[starts[learner] + index];
  }

  /** Returns the weighted degree of {@code learner}. */
  double sum(int learner) {
    if (weights == null) {
      return degree(learner);
    }
    double sum = 0;
    for (int at = starts[learner]; at < starts[learner + 1]; at++) {
      sum += weights[at];
    }
    return sum;
  }

  boolean isWeighted() {
    return weights != null;
  }

  boolean isComplete() {
    long size = size();
    return neighbours.length == size * (size - 1);
  }

  /** Returns the lowest learner that is unreachable from learner 0; −1 if all are reachable. */
  int firstUnreached() {
    BitSet reached = new BitSet(size());
    int[] queue = new int[size()];
    reached.set(0);
    int tail = 1;
    for (int head = 0; head < tail; head++) {
      int learner = queue[head];
      for (int at = starts[learner]; at < starts[learner + 1]; at++) {
        if (!reached.get(neighbours[at])) {
          reached.set(neighbours[at]);
          queue[tail++] = neighbours[at];
        }
      }
    }
    int unreached = reached.nextClearBit(0);
    return unreached < size() ? unreached : -1;
  }
}
