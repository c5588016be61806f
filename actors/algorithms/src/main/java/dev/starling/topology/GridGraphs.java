package dev.starling.topology;

/**
 * Grid, torus and star graphs. A grid has r rows and c columns, n = r·c, numbered in row-major
 * order. Shape and weights follow BlueFog's MeshGrid2DGraph: r is the largest divisor of n up to
 * √n. A prime n gives a single row, which is a path or a ring.
 */
final class GridGraphs {
  private GridGraphs() {}

  /** Builds a 2-D grid with neighbours above, below, left and right. */
  static Topology grid(GraphRequest request) {
    return of(request.learners(), rows(request), false);
  }

  /**
   * Builds a grid with wrap-around. The degree is 4, or less with fewer than three rows or columns.
   */
  static Topology torus(GraphRequest request) {
    return of(request.learners(), rows(request), true);
  }

  private static int rows(GraphRequest request) {
    if (!request.argument().isEmpty()) {
      int asked = request.peers("grid:4");
      request.requireLearners(n -> n % asked == 0, "n must be a multiple of " + asked + " rows");
      return asked;
    }
    int rows = (int) Math.sqrt(request.learners());
    while (request.learners() % rows != 0) {
      rows--;
    }
    return rows;
  }

  private static Topology of(int size, int rows, boolean isClosed) {
    int columns = size / rows;
    EdgeList edges = new EdgeList();
    for (int learner = 0; learner < size; learner++) {
      int row = learner / columns;
      int column = learner % columns;
      if (column + 1 < columns || (isClosed && columns > 2)) {
        edges.add(learner, row * columns + (column + 1) % columns);
      }
      if (row + 1 < rows || (isClosed && rows > 2)) {
        edges.add(learner, (row + 1) % rows * columns + column);
      }
    }
    return AdjacencyTopology.undirected(size, edges);
  }

  /** Builds a star with learner 0 as the hub. */
  static Topology star(GraphRequest request) {
    EdgeList edges = new EdgeList();
    for (int leaf = 1; leaf < request.learners(); leaf++) {
      edges.add(0, leaf);
    }
    return AdjacencyTopology.undirected(request.learners(), edges);
  }
}
