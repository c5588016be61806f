package dev.starling.topology;

import java.util.Arrays;

/** A growable list of directed edges, in insertion order. Used by one thread. */
final class EdgeList {
  /** Maximum number of edges; with the table built from them they take a gigabyte. */
  private static final int MOST = 1 << 26;

  private int[] from = new int[64];
  private int[] to = new int[64];

  /** Null while all weights are 1. */
  private double[] weights;

  private int count;

  void add(int first, int second) {
    if (count == from.length) {
      requireRoom(count + 1.0);
      int room = 2 * count;
      from = Arrays.copyOf(from, room);
      to = Arrays.copyOf(to, room);
      weights = weights == null ? null : Arrays.copyOf(weights, room);
    }
    from[count] = first;
    to[count] = second;
    if (weights != null) {
      weights[count] = 1;
    }
    count++;
  }

  /**
   * @param weight above 0
   */
  void add(int first, int second, double weight) {
    add(first, second);
    if (weights == null && weight != 1) {
      weights = new double[from.length];
      Arrays.fill(weights, 0, count, 1);
    }
    if (weights != null) {
      weights[count - 1] = weight;
    }
  }

  /** Rejects a graph with too many edges before its memory is allocated. */
  static void requireRoom(double edges) {
    if (edges > MOST) {
      throw new IllegalArgumentException(
          "the graph would have "
              + (long) edges
              + " edges, of which at most "
              + MOST
              + " are stored");
    }
  }

  int count() {
    return count;
  }

  int from(int edge) {
    return from[edge];
  }

  int to(int edge) {
    return to[edge];
  }

  boolean isWeighted() {
    return weights != null;
  }

  double weight(int edge) {
    return weights == null ? 1 : weights[edge];
  }
}
