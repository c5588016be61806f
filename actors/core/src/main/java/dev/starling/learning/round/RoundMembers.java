package dev.starling.learning.round;

import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.util.Arrays;

/**
 * Who takes part in the rounds of one epoch, and the graphs between them. While all learners of the
 * run are there that is the run's graph. Those who are left when some are away are numbered anew
 * and mix along a Base-2 graph, which keeps the mean for any number of them; with a robust rule,
 * which needs several models at a time, along an exponential one. Every learner works this out for
 * itself. Immutable.
 */
final class RoundMembers {
  /** Null while all learners of the run are there: it would be n numbers for each of n learners. */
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
    MixingRounds chosen = isWhole ? topology.rounds() : ofThoseLeft(peers.count(), algorithm);
    neighbours = algorithm.graph(chosen, place);
  }

  private MixingRounds ofThoseLeft(int count, RoundAlgorithm algorithm) {
    return algorithm.isRobust() ? Topologies.parse("exponential", count, 0).rounds() : everybody;
  }

  /** Whether they are those whom {@code peers} has as live. */
  boolean areAllOf(LivePeers peers) {
    return learners == null
        ? peers.count() == everybody.size()
        : Arrays.equals(learners, peers.learners());
  }

  /** The same for learners who agree on who is there, and hardly ever for others; at least 0. */
  int hash() {
    return hash;
  }

  /** Rounds after which all have the exact mean, at least 1. */
  int roundsToMean() {
    return everybody.period();
  }

  /** Whom this learner reads, numbered by their places: see {@link #learner}. */
  MixingRow row(boolean amongAll, long round) {
    return graph(amongAll).row(place, round);
  }

  /** The learners who read this one. */
  int[] readers(boolean amongAll, long round) {
    int[] readers = graph(amongAll).readers(place, round).clone();
    for (int at = 0; at < readers.length; at++) {
      readers[at] = learner(readers[at]);
    }
    return readers;
  }

  /** Who is at a place. */
  int learner(int at) {
    return learners == null ? at : learners[at];
  }

  private MixingRounds graph(boolean amongAll) {
    return amongAll ? everybody : neighbours;
  }
}
