/**
 * Who learns from whom: graphs, mixing weights, peer selection and the rate at which mixing
 * contracts.
 *
 * <p>A {@link dev.starling.topology.Topology} is a graph over the learners 0 to n − 1. {@link
 * dev.starling.topology.Topologies#parse} makes one from a line of text, such as {@code ring},
 * {@code random-regular:4} or {@code edges:FILE}, and {@link
 * dev.starling.topology.Topologies#forms} lists them all. It serves two ways to gossip:
 *
 * <pre>
 *   on own clocks   i pushes to a neighbour that {@link dev.starling.topology.PeerSelector} draws;
 *                   of a graph that changes each round, to any that it meets in some round
 *   in rounds       x ← W(k)·x: i reads its neighbours of round k, with the weights of {@link
 *                   dev.starling.topology.MixingRounds}
 * </pre>
 *
 * <p>Where edges have a direction, i may push to j exactly if j reads i. {@link
 * dev.starling.topology.SpectralGap} tells how fast repeated averaging brings all learners to one
 * mean, and {@link dev.starling.topology.CecaRound} is a way to the exact mean that needs a second
 * vector. All of it is pure and seeded; it sees random streams and nothing else of Starling.
 */
package dev.starling.topology;
