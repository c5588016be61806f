package dev.starling.topology;

import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * A random geometric graph, the model of a wireless network: learners are uniform points in the
 * unit square, and are neighbours if at most r apart. The default r = √(2·ln n/n) is connected with
 * high probability; the connectivity threshold is √(ln n/(π·n)).
 */
final class GeometricGraph {
  private final int size;
  private final double radius;
  private final int cells;
  private final double[] x;
  private final double[] y;

  /**
   * Per-cell linked lists: each cell's first learner, and each learner's successor; −1 for none.
   */
  private final int[] first;

  private final int[] next;

  private GeometricGraph(int size, double radius, RandomStream random) {
    this.size = size;
    this.radius = radius;
    // Cells are at least one radius wide, so neighbours lie in adjacent cells. There are at most n
    // cells.
    cells = (int) Math.max(1, Math.min(1 / radius, Math.sqrt(size)));
    x = new double[size];
    y = new double[size];
    first = new int[cells * cells];
    next = new int[size];
    Arrays.fill(first, -1);
    for (int learner = 0; learner < size; learner++) {
      x[learner] = random.nextDouble();
      y[learner] = random.nextDouble();
      int cell = cell(x[learner]) * cells + cell(y[learner]);
      next[learner] = first[cell];
      first[cell] = learner;
    }
  }

  static Topology draw(GraphRequest request) {
    int size = request.learners();
    double defaultValue = Math.sqrt(2 * StrictMath.log(size) / size);
    double radius = request.numberOr(defaultValue, 2, "geometric:0.3");
    RandomStream random = request.random();
    EdgeList.requireRoom(Math.min(1, Math.PI * radius * radius) * size * (size - 1) / 2);
    double least = Math.sqrt(StrictMath.log(size) / (Math.PI * size));
    return ConnectedDraw.of(
        size,
        () -> new GeometricGraph(size, radius, random).edges(),
        "choose R well above √(ln n/(π·n)) = " + (float) least);
  }

  private int cell(double place) {
    return (int) (place * cells);
  }

  private EdgeList edges() {
    EdgeList edges = new EdgeList();
    for (int learner = 0; learner < size; learner++) {
      int column = cell(x[learner]);
      int row = cell(y[learner]);
      for (int i = Math.max(0, column - 1); i <= Math.min(cells - 1, column + 1); i++) {
        for (int j = Math.max(0, row - 1); j <= Math.min(cells - 1, row + 1); j++) {
          addNear(learner, first[i * cells + j], edges);
        }
      }
    }
    return edges;
  }

  /**
   * Adds the edges to a cell's learners with an index above {@code learner}, so each edge is added
   * once.
   */
  private void addNear(int learner, int firstOfCell, EdgeList edges) {
    for (int other = firstOfCell; other > learner; other = next[other]) {
      double dx = x[other] - x[learner];
      double dy = y[other] - y[learner];
      if (dx * dx + dy * dy <= radius * radius) {
        edges.add(learner, other);
      }
    }
  }
}
