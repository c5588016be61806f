package dev.starling.learning.round;

import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.topology.InducedRounds;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.util.Arrays;

/**
 * The members of one membership epoch and their communication graphs. While all learners are live,
 * the graph is the run's topology. Otherwise the remaining learners are renumbered and mix along a
 * Base-2 graph, which preserves the mean for any number of learners. A Byzantine-robust rule needs
 * several models at a time, so it uses an exponential graph instead. A graph that changes only
 * loses the edges of the absent learners. Each learner computes this locally. Immutable.
 */
final class RoundMembers {
  /** Null while all learners are live, since it would cost n ints for each of n learners. */
  private final int[] learners;

  private final int place;
  private final int hash;
  private final MixingRounds neighbours;
  private final MixingRounds everybody;

  RoundMembers(int self, Topology topology, LivePeers peers, RoundAlgorithm algorithm) {
    boolean isWhole = peers.count() == topology.size();
    learners = isWhole ? null : peers.learners();
    place = isWhole ? self : Arrays.binarySearch(learners, self);
    hash = (isWhole ? topology.size() : Arrays.hashCode(learners)) & Integer.MAX_VALUE;
    everybody = Topologies.exactMean(peers.count());
    MixingRounds chosen = isWhole ? topology.rounds() : ofThoseLeft(topology, algorithm);
    neighbours = algorithm.graph(chosen, place);
  }

  private MixingRounds ofThoseLeft(Topology topology, RoundAlgorithm algorithm) {
    if (topology.changes()) {
      return new InducedRounds(topology.rounds(), learners);
    }
    return algorithm.isRobust()
        ? Topologies.parse("exponential", learners.length, 0).rounds()
        : everybody;
  }

  /** Whether the members are exactly the live learners in {@code peers}. */
  boolean areAllOf(LivePeers peers) {
    return learners == null
        ? peers.count() == everybody.size()
        : Arrays.equals(learners, peers.learners());
  }

  /** Returns a non-negative hash of the members; different views rarely collide. */
  int hash() {
    return hash;
  }

  /** Returns the number of rounds that exact averaging takes, at least 1. */
  int roundsToMean() {
    return everybody.period();
  }

  /** Returns this learner's in-neighbours and weights, by member rank; see {@link #learner}. */
  MixingRow row(boolean amongAll, long round) {
    return graph(amongAll).row(place, round);
  }

  /** Returns the ids of this learner's out-neighbours. */
  int[] readers(boolean amongAll, long round) {
    int[] readers = graph(amongAll).readers(place, round).clone();
    for (int at = 0; at < readers.length; at++) {
      readers[at] = learner(readers[at]);
    }
    return readers;
  }

  /** Returns the id of the member with rank {@code at}. */
  int learner(int at) {
    return learners == null ? at : learners[at];
  }

  private MixingRounds graph(boolean amongAll) {
    return amongAll ? everybody : neighbours;
  }
}
