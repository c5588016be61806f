package dev.starling.group;

import dev.starling.random.RandomStream;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the member whose model a newcomer, or a member that catches up, copies. A newcomer
 * averages that model with its peers, so an old one would undo the group's progress: the donor must
 * have the highest {@link ModelAge} that the newcomer saw when it began to choose. Members that
 * train reach that age within moments, so the newcomer waits for a paused or silent member only
 * while no other has caught up. Used by one thread.
 */
final class DonorChoice {
  private final RandomStream random;
  private long requiredAge = Long.MAX_VALUE;

  DonorChoice(RandomStream random) {
    this.random = random;
  }

  /** Whether a peer has a model to copy, even if it cannot answer now or its node is restarting. */
  static boolean isDonor(Peer peer) {
    return !peer.state().isDiverged() && (peer.hasModel() || peer.heartbeat().modelAge() > 0);
  }

  /** Draws a donor, so that a retry may differ; empty if the newcomer must wait. */
  Optional<Peer> next(List<Peer> donors) {
    long highestAge =
        donors.stream().mapToLong(peer -> peer.heartbeat().modelAge()).max().orElse(0);
    requiredAge = Math.min(requiredAge, highestAge);
    List<Peer> fit =
        donors.stream()
            .filter(peer -> peer.hasModel() && !peer.isOverdue() && !peer.heartbeat().isPaused())
            .filter(peer -> peer.state().phase() != Phase.CATCHING_UP)
            .filter(peer -> peer.heartbeat().modelAge() >= requiredAge)
            .toList();
    if (fit.isEmpty()) {
      return Optional.empty();
    }
    requiredAge = highestAge;
    return Optional.of(fit.get(random.nextInt(fit.size())));
  }
}
