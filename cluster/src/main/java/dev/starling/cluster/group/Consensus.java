package dev.starling.cluster.group;

import dev.starling.cluster.messages.GroupMessage.Mean;
import dev.starling.cluster.messages.GroupMessage.Phase;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.random.RandomStream;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One member's part in one final consensus, a reduce followed by a broadcast. Once all live members
 * are finishing, the one in the lowest slot leads: it mixes the k-th model in with the weight 1/k,
 * and announces the mean, which the others then copy. Diverged models are left out. If the leader
 * dies, the next one starts again. Used by the lane's thread.
 */
final class Consensus {
  private final ExternalLearner learner;
  private final ModelFetch fetch;
  private final RandomStream random;
  private final boolean isDiverged;
  private final long meanTaken;

  /** The ids of the peers whose models the leader has mixed in. */
  private final Set<Long> gathered = new HashSet<>();

  private boolean isGathering;
  private long giver;
  private Mean offered = Mean.NONE;
  private Mean copying = Mean.NONE;

  /**
   * @param meanTaken id of this member's previous consensus, which its leader may still offer
   */
  Consensus(
      ExternalLearner learner,
      ModelFetch fetch,
      RandomStream random,
      boolean isDiverged,
      long meanTaken) {
    this.learner = learner;
    this.fetch = fetch;
    this.random = random;
    this.isDiverged = isDiverged;
    this.meanTaken = meanTaken;
  }

  /** Returns the mean that this member offers as the leader. */
  Mean offered() {
    return offered;
  }

  /** Returns the consensus once θ holds it and no peer needs this member any more. */
  Optional<Mean> poll(GroupView view, long nowNs) {
    List<Peer> members = view.members();
    if (!offered.equals(Mean.NONE)) {
      boolean isNeeded =
          members.stream()
              .anyMatch(peer -> isFinishing(peer) && peer.state().meanTaken() != offered.id());
      return isNeeded ? Optional.empty() : Optional.of(offered);
    }
    ModelFetch.Status status = fetch.poll(view, nowNs);
    if (status == ModelFetch.Status.APPLIED && !copying.equals(Mean.NONE)) {
      return Optional.of(copying);
    }
    if (status == ModelFetch.Status.APPLIED) {
      gathered.add(giver);
    }
    if (status != ModelFetch.Status.RUNNING) {
      proceed(members, nowNs);
    }
    return Optional.empty();
  }

  private void proceed(List<Peer> members, long nowNs) {
    Optional<Peer> leader = members.stream().filter(this::offersNewMean).findFirst();
    copying = leader.map(peer -> peer.state().mean()).orElse(Mean.NONE);
    if (leader.isPresent()) {
      fetch.begin(leader.get(), 1, nowNs);
    } else if (isGathering || (members.stream().allMatch(this::isReady) && leads(members))) {
      gather(members, nowNs);
    }
  }

  private void gather(List<Peer> members, long nowNs) {
    if (!isGathering) {
      isGathering = true;
      learner.ignorePushes();
    }
    Optional<Peer> next =
        members.stream()
            .filter(peer -> isFinishing(peer) && !peer.state().isDiverged())
            .filter(peer -> !gathered.contains(peer.id()))
            .findFirst();
    if (next.isPresent() && !isDiverged) {
      giver = next.get().id();
      fetch.begin(next.get(), 1f / (gathered.size() + 2), nowNs);
    } else if (learner.isInboxEmpty()) {
      offered = new Mean(random.nextLong() | 1, isDiverged ? 0 : gathered.size() + 1);
    }
  }

  /** If every model has diverged, each member leads itself, and keeps its model. */
  private boolean leads(List<Peer> members) {
    return members.stream()
        .filter(peer -> !peer.state().isDiverged())
        .allMatch(peer -> !isDiverged && peer.slot() > learner.id());
  }

  private boolean offersNewMean(Peer peer) {
    return peer.state().mean().size() > 0 && peer.state().mean().id() != meanTaken;
  }

  /** The leader of the previous consensus is still finishing for a moment. */
  private boolean isReady(Peer peer) {
    return isFinishing(peer) && (meanTaken == 0 || peer.state().mean().id() != meanTaken);
  }

  private static boolean isFinishing(Peer peer) {
    return peer.state().phase() == Phase.FINISHING;
  }
}
