package dev.starling.topology;

import java.util.stream.IntStream;
import org.agrona.collections.IntArrayList;
import org.apache.commons.math3.util.ResizableDoubleArray;

/** A growable list of directed edges, in insertion order. Used by one thread. */
final class EdgeList {
  /** Maximum number of edges; with the table built from them they take a gigabyte. */
  private static final int MOST = 1 << 26;

  private final IntArrayList from = new IntArrayList();
  private final IntArrayList to = new IntArrayList();

  /** Null while all weights are 1. */
  private ResizableDoubleArray weights;

  void add(int first, int second) {
    add(first, second, 1);
  }

  /**
   * @param weight above 0
   */
  void add(int first, int second, double weight) {
    requireRoom(count() + 1.0);
    if (weights == null && weight != 1) {
      weights = new ResizableDoubleArray();
      from.forEachInt(earlier -> weights.addElement(1));
    }
    if (weights != null) {
      weights.addElement(weight);
    }
    from.addInt(first);
    to.addInt(second);
  }

  /** Rejects a graph with too many edges before its memory is allocated. */
  static void requireRoom(double edges) {
    if (edges > MOST) {
      throw new IllegalArgumentException(
          "the graph would have %s edges, of which at most %s are stored"
              .formatted((long) edges, MOST));
    }
  }

  /** Returns a copy in which all weights are 1. */
  EdgeList unweighted() {
    EdgeList copy = new EdgeList();
    IntStream.range(0, count()).forEach(edge -> copy.add(from(edge), to(edge)));
    return copy;
  }

  int count() {
    return from.size();
  }

  int from(int edge) {
    return from.getInt(edge);
  }

  int to(int edge) {
    return to.getInt(edge);
  }

  boolean isWeighted() {
    return weights != null;
  }

  double weight(int edge) {
    return weights == null ? 1 : weights.getElement(edge);
  }
}
