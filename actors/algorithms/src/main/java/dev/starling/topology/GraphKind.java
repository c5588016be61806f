package dev.starling.topology;

import java.util.List;
import java.util.function.Function;

/**
 * A registered family of graphs.
 *
 * @param name the prefix of its topology spec
 * @param parameter syntax of its argument, such as {@code [:ROWS]}; empty if it takes none
 * @param meaning a short description for the help text
 */
record GraphKind(
    String name, String parameter, String meaning, Function<GraphRequest, Topology> maker) {

  static final List<GraphKind> ALL =
      List.of(
          new GraphKind(
              "complete", "", "every pair of learners", r -> new CompleteTopology(r.learners())),
          new GraphKind("ring", "", "i and i ± 1", RingAndExponentialGraphs::ring),
          new GraphKind(
              "directed-ring", "", "i reads i + 1", RingAndExponentialGraphs::directedRing),
          new GraphKind(
              "grid", "[:ROWS]", "rows and columns, by default near a square", GridGraphs::grid),
          new GraphKind("torus", "[:ROWS]", "a grid that wraps around", GridGraphs::torus),
          new GraphKind("star", "", "learner 0 and all others", GridGraphs::star),
          new GraphKind(
              "hypercube", "", "numbers that differ in one bit; n = 2^τ", ExactGraphs::hypercube),
          new GraphKind(
              "one-peer-hypercube",
              "",
              "the hypercube, one bit a round: exact",
              ExactGraphs::onePeerHypercube),
          new GraphKind(
              "exponential",
              "",
              "i reads i + 1, i + 2, i + 4, …",
              RingAndExponentialGraphs::exponential),
          new GraphKind(
              "one-peer-exponential",
              "",
              "the exponential graph, one offset a round; exact at n = 2^τ",
              RingAndExponentialGraphs::onePeer),
          new GraphKind(
              "k-peer-exponential",
              ":K",
              "K offsets a round; exact where n has no prime factor above K + 1",
              RingAndExponentialGraphs::manyPeers),
          new GraphKind(
              "erdos-renyi",
              "[:P]",
              "each pair with probability P, by default 2·ln n/n",
              ErdosRenyiGraph::draw),
          new GraphKind(
              "geometric",
              "[:R]",
              "points in a unit square at most R apart, by default √(2·ln n/n)",
              GeometricGraph::draw),
          new GraphKind(
              "random-regular", ":K", "random; K neighbours each", RandomRegularGraph::draw),
          new GraphKind(
              "small-world",
              ":K[:BETA]",
              "K neighbours on a ring, each edge moved with probability BETA, by default 0.1",
              SmallWorldGraph::draw),
          new GraphKind(
              "d-equistatic", ":M", "M drawn offsets, the same for all", EquiGraphs::directed),
          new GraphKind("u-equistatic", ":M", "the same, both ways", EquiGraphs::undirected),
          new GraphKind(
              "od-equidyn", "[:M]", "one offset, drawn anew each round", EquiGraphs::oneWay),
          new GraphKind("ou-equidyn", "[:M]", "pairs, drawn anew each round", EquiGraphs::inPairs),
          new GraphKind(
              "hyper-hypercube",
              ":K",
              "cliques of up to K + 1 each round: exact; n has no prime factor above K + 1",
              ExactGraphs::hyperHypercube),
          new GraphKind(
              "simple-base-graph",
              "[:K]",
              "up to K neighbours a round, by default 1: exact for any n",
              ExactGraphs::simpleBaseGraph),
          new GraphKind("base-graph", "[:K]", "the same in fewer rounds", ExactGraphs::baseGraph),
          new GraphKind(
              "ceca",
              "[:PORTS]",
              "exact for any n in ⌈log₂ n⌉ rounds, with two vectors each; 1 port: in pairs",
              ExactGraphs::ceca),
          new GraphKind("edges", ":FILE", "lines \"i j\" or \"i j WEIGHT\"", EdgeFile::undirected),
          new GraphKind(
              "directed-edges", ":FILE", "the same, where i may push to j", EdgeFile::directed));

  static GraphKind named(String name) {
    return ALL.stream().filter(kind -> kind.name.equals(name)).findFirst().orElse(null);
  }
}
