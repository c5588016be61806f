/**
 * Communication graphs, mixing weights, peer sampling and consensus rates.
 *
 * <p>A {@link dev.starling.topology.Topology} is a graph over the learners 0 to n − 1. {@code
 * Topologies.parse} builds one from a spec such as {@code ring}, {@code random-regular:4} or {@code
 * edges:FILE}, and {@code Topologies.forms} lists all specs. A topology serves both modes of
 * gossip:
 *
 * <pre>
 *   asynchronous   i pushes to a neighbour sampled by {@link dev.starling.topology.PeerSelector};
 *                  on a time-varying graph, to a neighbour of any round
 *   synchronous    x ← W(k)·x: i reads its neighbours of round k, with the weights of {@link
 *                  dev.starling.topology.MixingRounds}
 * </pre>
 *
 * <p>On a directed graph, i may push to j if and only if j reads i. {@code SpectralGap} computes
 * how fast repeated averaging reaches consensus, and {@code CecaRound} computes the exact average
 * using a second vector. {@code GraphStaleness} predicts the staleness of asynchronous gossip. The
 * package is pure and seeded, and depends on nothing in Starling but its random streams.
 *
 * <p>The kernel has the interfaces, the sampling of peers and the complete graph. All other graphs,
 * and their analysis, are in the module {@code actors/algorithms}.
 */
package dev.starling.topology;
