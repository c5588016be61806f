package dev.starling.topology;

/**
 * Learners on a plane of r rows and c columns, n = r·c, row by row. Source of shape and weights:
 * BlueFog's MeshGrid2DGraph, with the largest r up to √n that divides n. A prime n leaves one row:
 * a path, or a ring.
 */
final class GridGraphs {
  private GridGraphs() {}

  /** Neighbours are those above, below, to the left and to the right. */
  static Topology grid(GraphRequest request) {
    return of(request.learners(), rows(request), false);
  }

  /**
   * As the grid, with the last row beside the first and the last column beside the first: four
   * neighbours each, and fewer where there are less than three rows or columns.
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

  /** Learner 0 is everybody's neighbour, and nobody has another. */
  static Topology star(GraphRequest request) {
    EdgeList edges = new EdgeList();
    for (int leaf = 1; leaf < request.learners(); leaf++) {
      edges.add(0, leaf);
    }
    return AdjacencyTopology.undirected(request.learners(), edges);
  }
}
