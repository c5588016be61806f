package dev.starling.topology;

/** Factories for the finite-time exact averaging graphs and the static hypercube. */
final class ExactGraphs {
  private ExactGraphs() {}

  static Topology hypercube(GraphRequest request) {
    return new HypercubeTopology(powerOfTwo(request));
  }

  /** Builds the one-peer hypercube: partner i XOR 2^(k mod τ) in round k, with w = 1/2. */
  static Topology onePeerHypercube(GraphRequest request) {
    int size = powerOfTwo(request);
    return new ScheduledTopology(
        new HypercubeTopology(size), new RepeatedGroup(new HyperHypercube(size, 1)));
  }

  static Topology hyperHypercube(GraphRequest request) {
    int peers = request.peers("hyper-hypercube:2");
    request.requireLearners(
        n -> Radices.canFactor(n, peers + 1),
        "n must be a product of factors up to K + 1 = " + (peers + 1));
    return repeated(new HyperHypercube(request.learners(), peers));
  }

  static Topology simpleBaseGraph(GraphRequest request) {
    return repeated(SimpleBaseGraph.of(request.learners(), peersOrOne(request)));
  }

  static Topology baseGraph(GraphRequest request) {
    return repeated(BaseGraph.of(request.learners(), peersOrOne(request)));
  }

  static Topology ceca(GraphRequest request) {
    int ports = request.argument().isEmpty() ? 2 : request.whole("ceca:1");
    if (ports != 1 && ports != 2) {
      throw request.refused("PORTS is 2, or 1 for learners in pairs");
    }
    if (ports == 1) {
      request.requireLearners(n -> n % 2 == 0 || n == 1, "pairs need an even number of learners");
    }
    return CecaRounds.topology(request.learners(), ports == 1);
  }

  private static int powerOfTwo(GraphRequest request) {
    request.requireLearners(n -> Integer.bitCount(n) == 1, "a hypercube has 2^τ learners");
    return request.learners();
  }

  private static int peersOrOne(GraphRequest request) {
    return request.argument().isEmpty() ? 1 : request.peers("base-graph:2");
  }

  /** Repeats a schedule. Asynchronous learners push to their neighbours of all rounds. */
  private static Topology repeated(GroupRounds group) {
    return ScheduledTopology.of(new RepeatedGroup(group));
  }
}
