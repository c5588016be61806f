package dev.starling.topology;

import dev.starling.random.RandomStream;

/**
 * The Erdős–Rényi graph G(n, p): each pair of learners is an edge independently with probability p.
 * With p = 1/2, ρ is independent of n. The sparse default p = 2·ln n/n is twice the connectivity
 * threshold, so the graph is connected with high probability.
 */
final class ErdosRenyiGraph {
  private ErdosRenyiGraph() {}

  static Topology draw(GraphRequest request) {
    int size = request.learners();
    double sparse = Math.min(1, 2 * StrictMath.log(size) / size);
    double probability = request.numberOr(sparse, 1, "erdos-renyi:0.5");
    RandomStream random = request.random();
    EdgeList.requireRoom(probability * size * (size - 1) / 2);
    return ConnectedDraw.of(
        size,
        () -> edges(size, probability, random),
        "choose P well above ln n/n = " + (float) (StrictMath.log(size) / size));
  }

  /**
   * Samples the gaps between edges instead of every pair, so time and memory grow with the number
   * of edges rather than n² (Batagelj and Brandes, "Efficient generation of large random networks",
   * 2005).
   */
  private static EdgeList edges(int size, double probability, RandomStream random) {
    EdgeList edges = new EdgeList();
    double logOfNone = StrictMath.log(1 - probability);
    double pairs = (size - 1.0) * size / 2;
    long row = 1;
    long column = -1;
    while (row < size) {
      double gap = Math.floor(StrictMath.log(1 - random.nextDouble()) / logOfNone);
      column += 1 + (long) Math.min(gap, pairs);
      while (row < size && column >= row) {
        column -= row++;
      }
      if (row < size) {
        edges.add((int) column, (int) row);
      }
    }
    return edges;
  }
}
