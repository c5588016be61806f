package dev.starling.cluster.joining;

import dev.starling.cluster.HostPort;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether the local node bootstraps the cluster of its seed list.
 *
 * <p>A node needs the votes of more than half of the list, and each node has one vote ({@link
 * Ballot}). Counting the nodes that answer would not be enough: two restarted nodes that cannot
 * resolve each other's names yet both reach the third, and each would see a majority. A majority
 * also waits {@link #GRACE_NS} (10 s) for the nodes that are still missing.
 *
 * <p>The order of the canonical addresses ({@link SeedList#ORDER}) only avoids split votes. The
 * lowest node stands first and each further one {@link #TURN_NS} later, so nodes that disagree on
 * the list or on who is reachable lose time but do not deadlock.
 *
 * <p>Time is an argument. Not thread-safe.
 */
public final class ClusterBootstrap {
  /** Time for which a node waits for missing nodes, which may be starting too. */
  static final long GRACE_NS = TimeUnit.SECONDS.toNanos(10);

  /** Head start of each node over the next one in address order. */
  static final long TURN_NS = TimeUnit.SECONDS.toNanos(15);

  private final HostPort self;
  private final long startNs;
  private boolean hasQuorum;
  private long quorumSinceNs;

  /** The next step of a node that is not a member yet. */
  public enum Step {
    /** Another node is in a cluster. */
    JOIN,
    /** Half of the list or more does not answer. */
    AWAIT_QUORUM,
    /** Other candidates hold too many votes. */
    AWAIT_CANDIDATE,
    /** A quorum answers, but the grace period for the other nodes is not over. */
    AWAIT_MISSING,
    /** A node with a lower address stands first. */
    AWAIT_LOWER,
    /** Request the votes, and form the cluster if {@link #isElected}. */
    STAND
  }

  /**
   * @param self canonical address of the local node
   * @param startNs when the node began to look for the others
   */
  public ClusterBootstrap(HostPort self, long startNs) {
    this.self = self;
    this.startNs = startNs;
  }

  /** Returns the smallest majority of a list. */
  public static int quorum(int listed) {
    return listed / 2 + 1;
  }

  /**
   * Returns the next step after a round of probes.
   *
   * @param listed number of nodes in the seed list
   * @param answers of listed nodes, including the local one; a repeated address counts once
   */
  public Step next(int listed, Collection<SeedState> answers, long nowNs) {
    List<HostPort> present = answers.stream().map(SeedState::address).distinct().toList();
    List<HostPort> voters =
        answers.stream()
            .filter(node -> node.canVoteFor(self))
            .map(SeedState::address)
            .distinct()
            .toList();
    if (!hasQuorum) {
      quorumSinceNs = nowNs;
    }
    hasQuorum = voters.contains(self) && voters.size() >= quorum(listed);
    if (answers.stream().anyMatch(SeedState::isMember)) {
      hasQuorum = false;
      return Step.JOIN;
    }
    if (!hasQuorum) {
      return present.contains(self) && present.size() >= quorum(listed)
          ? Step.AWAIT_CANDIDATE
          : Step.AWAIT_QUORUM;
    }
    if (present.size() < listed && nowNs - startNs < GRACE_NS) {
      return Step.AWAIT_MISSING;
    }
    long lower = present.stream().filter(node -> SeedList.ORDER.compare(node, self) < 0).count();
    return nowNs - quorumSinceNs < lower * TURN_NS ? Step.AWAIT_LOWER : Step.STAND;
  }

  /**
   * Returns whether the local node may form the cluster now.
   *
   * @param answers to the requests for votes
   * @param elapsedNs since the first request was sent; votes that may soon expire do not count
   */
  public boolean isElected(int listed, Collection<SeedState> answers, long elapsedNs) {
    List<HostPort> votes =
        answers.stream()
            .filter(node -> node.vote().filter(self::equals).isPresent())
            .map(SeedState::address)
            .distinct()
            .toList();
    return elapsedNs < Ballot.LEASE_NS / 2
        && answers.stream().noneMatch(SeedState::isMember)
        && votes.contains(self)
        && votes.size() >= quorum(listed);
  }
}
