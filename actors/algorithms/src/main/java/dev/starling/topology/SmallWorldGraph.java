package dev.starling.topology;

import dev.starling.random.RandomStream;

/**
 * The Watts-Strogatz graph ("Collective dynamics of 'small-world' networks", 1998): a ring lattice
 * with k/2 neighbours on each side, in which the far end of each edge is rewired to a uniformly
 * random learner with probability β. β = 0 is the lattice, and β = 1 is nearly an Erdős–Rényi
 * graph.
 */
final class SmallWorldGraph {
  /** The default β, in the regime of short paths and high clustering. */
  private static final double REWIRED = 0.1;

  private static final String EXAMPLE = "small-world:4:0.1";

  private final int size;
  private final int half;
  private final RandomStream random;

  /** The far ends of learner i's own edges, starting at index {@code i · half}. */
  private final int[] ends;

  private SmallWorldGraph(int size, int neighbours, RandomStream random) {
    this.size = size;
    this.half = neighbours / 2;
    this.random = random;
    ends = new int[Math.multiplyExact(size, half)];
  }

  static Topology draw(GraphRequest request) {
    int size = request.learners();
    String[] numbers = request.argument().split(":", 2);
    double neighbours = request.number(numbers[0], EXAMPLE);
    double rewired = numbers.length == 1 ? REWIRED : request.number(numbers[1], EXAMPLE);
    if (!(neighbours >= 2 && neighbours < size && neighbours % 2 == 0)) {
      throw request.refused("K must be even, from 2, and below the " + size + " learners");
    }
    if (!(rewired >= 0 && rewired <= 1)) {
      throw request.refused("BETA is a probability, from 0 to 1, such as " + EXAMPLE);
    }
    RandomStream random = request.random();
    return ConnectedDraw.of(
        size,
        () -> new SmallWorldGraph(size, (int) neighbours, random).edges(rewired),
        "choose K of 4 or more");
  }

  private EdgeList edges(double rewired) {
    for (int at = 0; at < ends.length; at++) {
      ends[at] = (int) ((at / half + 1L + at % half) % size);
    }
    for (int at = 0; at < ends.length; at++) {
      if (random.nextDouble() < rewired) {
        rewire(at);
      }
    }
    EdgeList edges = new EdgeList();
    for (int at = 0; at < ends.length; at++) {
      edges.add(at / half, ends[at]);
    }
    return edges;
  }

  /**
   * Makes one rewiring attempt; the edge stays if the new end would give a self-loop or a
   * duplicate.
   */
  private void rewire(int at) {
    int learner = at / half;
    int end = random.nextInt(size);
    if (end != learner && !knows(learner, end) && !knows(end, learner)) {
      ends[at] = end;
    }
  }

  private boolean knows(int learner, int other) {
    for (int at = learner * half; at < (learner + 1) * half; at++) {
      if (ends[at] == other) {
        return true;
      }
    }
    return false;
  }
}
