package dev.starling.topology;

/**
 * One learner's view of a {@link ChangingTopology}: the edges that exist now, and all of them until
 * the learner starts. Unlike other topologies it is mutable, and used by the learner's thread.
 */
public interface CurrentGraph extends Topology {
  /** See {@link ChangingTopology#at}. */
  void advanceTo(long round, long elapsedNs);
}
