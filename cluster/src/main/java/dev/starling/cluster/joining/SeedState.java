package dev.starling.cluster.joining;

import dev.starling.cluster.HostPort;
import java.util.Optional;

/**
 * A node's answer during the bootstrap of a cluster.
 *
 * @param address the node's canonical address, which is its identity however a list spells it
 * @param isMember whether the node is in a cluster already
 * @param vote the candidate that holds the node's vote; empty if the vote is free
 */
public record SeedState(HostPort address, boolean isMember, Optional<HostPort> vote) {
  /** Returns whether the node would grant its vote to {@code candidate}. */
  boolean canVoteFor(HostPort candidate) {
    return !isMember && vote.map(candidate::equals).orElse(true);
  }
}
