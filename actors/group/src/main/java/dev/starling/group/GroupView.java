package dev.starling.group;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A snapshot of the group as one member sees it. Immutable.
 *
 * @param peers the other live members
 * @param isSearchOver whether every node that was found at the start has answered or timed out
 * @param finalMean the id of the consensus after which a peer has last gone without a further step;
 *     0 if there is none
 */
public record GroupView(List<Peer> peers, boolean isSearchOver, long finalMean) {
  static final GroupView EMPTY = new GroupView(List.of(), false, 0);

  public GroupView {
    peers = List.copyOf(peers);
  }

  /**
   * Whether the member {@code self}, which has no model yet, has to give up because {@code misfit}
   * has another model or other settings. A running group prevails over new members, and the senior
   * member prevails at a group's start. A new misfit decides nothing until the search is over,
   * since a running group may still answer.
   */
  public boolean mustYield(MemberIdentity self, MemberReport misfit) {
    if (!members().isEmpty()) {
      return false;
    }
    MemberIdentity other = misfit.identity();
    return misfit.state().phase().hasModel()
        || (isSearchOver
            && other.isSeniorTo(self)
            && peers.stream().noneMatch(peer -> peer.identity().isSeniorTo(other)));
  }

  Optional<Peer> peer(long id) {
    return peers.stream().filter(peer -> peer.id() == id).findFirst();
  }

  /** Whether the member at the address {@code own} hears everyone whom its peers hear. */
  boolean isComplete(String own) {
    Set<String> heard = new HashSet<>(Set.of(own));
    peers.forEach(peer -> heard.add(peer.identity().address()));
    return peers.stream().allMatch(peer -> heard.containsAll(peer.heartbeat().peers()));
  }

  GroupView without(Predicate<Peer> isLeftOut) {
    return new GroupView(
        peers.stream().filter(isLeftOut.negate()).toList(), isSearchOver, finalMean);
  }

  List<Peer> members() {
    return peers.stream().filter(Peer::hasModel).toList();
  }
}
