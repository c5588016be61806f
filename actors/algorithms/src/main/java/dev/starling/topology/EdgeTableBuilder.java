package dev.starling.topology;

import java.util.Arrays;

/** Sorts edges into an {@link AdjacencyTopology}. Used once, by one thread. */
final class EdgeTableBuilder {
  private final int[] ends;
  private final int[] filled;
  private final int[] neighbours;
  private final double[] weights;

  private EdgeTableBuilder(int[] ends, boolean isWeighted) {
    this.ends = ends;
    filled = ends.clone();
    neighbours = new int[ends[ends.length - 1]];
    weights = isWeighted ? new double[neighbours.length] : null;
  }

  /**
   * Merges duplicate edges. The caller must have rejected self-loops and learners out of range.
   *
   * @param forwards whether an edge's second learner is listed under its first
   * @param backwards whether the first is listed under the second
   */
  static EdgeTableBuilder of(int size, EdgeList edges, boolean forwards, boolean backwards) {
    int[] ends = new int[size + 1];
    for (int e = 0; e < edges.count(); e++) {
      ends[edges.from(e) + 1] += forwards ? 1 : 0;
      ends[edges.to(e) + 1] += backwards ? 1 : 0;
    }
    for (int i = 0; i < size; i++) {
      ends[i + 1] = Math.addExact(ends[i + 1], ends[i]);
    }
    EdgeTableBuilder builder = new EdgeTableBuilder(ends, edges.isWeighted());
    for (int e = 0; e < edges.count(); e++) {
      if (forwards) {
        builder.put(edges.from(e), edges.to(e), edges.weight(e));
      }
      if (backwards) {
        builder.put(edges.to(e), edges.from(e), edges.weight(e));
      }
    }
    return builder;
  }

  private void put(int learner, int neighbour, double weight) {
    int at = filled[learner]++;
    neighbours[at] = neighbour;
    if (weights != null) {
      weights[at] = weight;
    }
  }

  AdjacencyTopology build(AdjacencyTopology reversed) {
    int[] starts = new int[ends.length];
    int kept = 0;
    for (int i = 0; i < ends.length - 1; i++) {
      sort(ends[i], ends[i + 1]);
      for (int at = ends[i]; at < ends[i + 1]; at++) {
        // Compare with the last entry kept, because the previous position may have been
        // overwritten.
        if (kept == starts[i] || neighbours[at] != neighbours[kept - 1]) {
          keep(at, kept++);
        } else if (weights != null && weights[at] != weights[kept - 1]) {
          throw twice(i, neighbours[at], weights[kept - 1], weights[at]);
        }
      }
      starts[i + 1] = kept;
    }
    return new AdjacencyTopology(
        starts,
        Arrays.copyOf(neighbours, kept),
        weights == null ? null : Arrays.copyOf(weights, kept),
        reversed);
  }

  private void keep(int from, int to) {
    neighbours[to] = neighbours[from];
    if (weights != null) {
      weights[to] = weights[from];
    }
  }

  private void sort(int start, int end) {
    if (weights == null) {
      Arrays.sort(neighbours, start, end);
      return;
    }
    double[] unsorted = Arrays.copyOfRange(weights, start, end);
    long[] keys = new long[end - start];
    Arrays.setAll(keys, index -> (long) neighbours[start + index] << Integer.SIZE | index);
    Arrays.sort(keys);
    for (int index = 0; index < keys.length; index++) {
      neighbours[start + index] = (int) (keys[index] >>> Integer.SIZE);
      weights[start + index] = unsorted[(int) keys[index]];
    }
  }

  private static IllegalArgumentException twice(int i, int j, double first, double second) {
    return new IllegalArgumentException(
        "the edge between " + i + " and " + j + " weighs " + first + " and then " + second);
  }
}
