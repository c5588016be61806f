package dev.starling.cluster.group;

import dev.starling.cluster.seal.RunSecret;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of the group as one member sees it. Immutable.
 *
 * @param peers the other live members
 * @param isSearchOver whether every node that was found at the start has answered or timed out
 */
record GroupView(List<Peer> peers, boolean isSearchOver, RunSecret secret) {
  GroupView {
    peers = List.copyOf(peers);
  }

  Optional<Peer> peer(long id) {
    return peers.stream().filter(peer -> peer.id() == id).findFirst();
  }

  /** Returns the peers that have joined. */
  List<Peer> members() {
    return peers.stream().filter(Peer::hasModel).toList();
  }
}
