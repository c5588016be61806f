package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import dev.starling.random.RandomStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One member's part in one final consensus, a reduce followed by a broadcast. Once all live members
 * are finishing, the one in the lowest slot leads: it mixes the k-th model in with the weight 1/k,
 * and offers the mean, which the others then copy. Diverged models are left out.
 *
 * <p>Each member that holds the mean offers it too, and is done only when all others hold it. The
 * leader may therefore die at any time: the others either get its mean from each other, or start
 * again, and none has returned with a model that the rest cannot get. The count k is per block, so
 * that a transfer that breaks off, or is repeated, leaves each block a mean with equal weights.
 *
 * <p>The senior holder of the mean is done first, and the others wait until they have seen that or
 * the senior has gone. The first is the one that saves the mean. Used by one thread.
 */
final class Consensus {
  /** How long a peer that has given up is still awaited, because its trainer may ask again. */
  private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);

  private final MemberIdentity self;
  private final ExternalLearner learner;
  private final ModelFetch fetch;
  private final RandomStream random;
  private final long meanTaken;

  /** The ids of the peers whose whole models the leader has mixed in. */
  private final Set<Long> gathered = new HashSet<>();

  /** By peer id: the number of leading blocks that ended transfers have mixed in. */
  private final Map<Long, Integer> blocksFrom = new HashMap<>();

  /** By peer id: since when this member has seen the peer withdrawn. */
  private final Map<Long, Long> withdrawnSinceNs = new HashMap<>();

  private boolean isGathering;
  private boolean isAwaitingWeights;
  private boolean hasLostMean;

  /** The id of the peer whose model is being mixed in; null if there is none. */
  private Long donor;

  private Mean offered = Mean.NONE;
  private Mean copying = Mean.NONE;

  /** The holder of {@link #copying}; null unless the mean comes from a peer. */
  private Peer source;

  /**
   * @param meanTaken id of this member's previous consensus, which peers may still offer
   */
  Consensus(
      MemberIdentity self,
      ExternalLearner learner,
      ModelFetch fetch,
      RandomStream random,
      long meanTaken) {
    this.self = self;
    this.learner = learner;
    this.fetch = fetch;
    this.random = random;
    this.meanTaken = meanTaken;
  }

  /** Whether θ may hold anything but the member's own model. */
  boolean hasBegun() {
    return isGathering || !copying.equals(Mean.NONE) || !offered.equals(Mean.NONE);
  }

  /**
   * Whether the member may leave this consensus to copy a better model. Members leave in the order
   * in which they would lead, so that none is left out of a mean that another has begun.
   */
  boolean mayLeave(GroupView view) {
    return offered.equals(Mean.NONE)
        && view.members().stream()
            .filter(peer -> isFinishing(peer) && !peer.state().isDiverged())
            .noneMatch(peer -> peer.slot() < learner.id() || offersBetterMean(peer, false));
  }

  /** Whether the consensus would begin if the mirror held the weights. */
  boolean isAwaitingWeights() {
    return isAwaitingWeights;
  }

  /** Whether the copy of a mean has failed, and no member offers that mean any more. */
  boolean hasLostMean() {
    return hasLostMean;
  }

  /** Returns the peer from which the mean was copied. */
  Optional<Peer> source() {
    return Optional.ofNullable(source);
  }

  /** Returns the mean that θ holds. */
  Mean offered() {
    return offered;
  }

  /** Whether no peer is known to be done with the mean that θ holds. */
  boolean isFirst(GroupView view) {
    return view.finalMean() != offered.id()
        && view.members().stream().noneMatch(peer -> peer.state().meanTaken() == offered.id());
  }

  /**
   * Returns the consensus once θ holds it and no peer needs this member any more.
   *
   * @param isDiverged as in this member's heartbeat
   */
  Optional<Mean> poll(GroupView view, boolean isDiverged, long nowNs) {
    ModelFetch.Status status = fetch.poll(view, nowNs);
    if (status == ModelFetch.Status.RUNNING) {
      return Optional.empty();
    }
    isAwaitingWeights = false;
    endTransfer(status == ModelFetch.Status.APPLIED);
    List<Peer> members =
        view.members().stream().filter(peer -> peer.state().phase() != Phase.WITHDRAWN).toList();
    Optional<Peer> holder =
        members.stream()
            .filter(peer -> offersBetterMean(peer, isDiverged))
            .min(Comparator.comparing(Peer::isOverdue));
    if (holder.isPresent()) {
      take(holder.get(), nowNs);
    } else if (mayPeerAskAgain(view, nowNs)) {
      return Optional.empty();
    } else if (!offered.equals(Mean.NONE)) {
      boolean mustWait =
          members.stream().anyMatch(this::lacksMean)
              || (isFirst(view) && members.stream().anyMatch(this::isSeniorHolder));
      return mustWait ? Optional.empty() : Optional.of(offered);
    } else if (isGathering
        || (members.stream().allMatch(this::isReady) && leads(members, isDiverged))) {
      gather(members, isDiverged, nowNs);
    }
    hasLostMean = holder.isEmpty() && !isGathering && !copying.equals(Mean.NONE);
    return Optional.empty();
  }

  private boolean mayPeerAskAgain(GroupView view, long nowNs) {
    boolean mayAsk = false;
    for (Peer peer : view.members()) {
      if (peer.state().phase() == Phase.WITHDRAWN) {
        mayAsk |= nowNs - withdrawnSinceNs.computeIfAbsent(peer.id(), id -> nowNs) < RETRY_NS;
      } else {
        withdrawnSinceNs.remove(peer.id());
      }
    }
    return mayAsk;
  }

  private void endTransfer(boolean isApplied) {
    if (donor != null) {
      blocksFrom.put(donor, learner.awaitedBlocks());
      if (isApplied) {
        gathered.add(donor);
      }
    } else if (isApplied) {
      offered = copying;
    }
    donor = null;
  }

  private boolean holdWeights() {
    isAwaitingWeights = !learner.mirror().holdWeights();
    return !isAwaitingWeights;
  }

  private void take(Peer holder, long nowNs) {
    // If the copy breaks off, the rest of the mirror enters the next mean.
    if (!holdWeights()) {
      return;
    }
    isGathering = false;
    gathered.clear();
    blocksFrom.clear();
    copying = holder.state().mean();
    if (copying.size() == 0) {
      offered = copying;
    } else {
      offered = Mean.NONE;
      source = holder;
      fetch.copy(holder, copying.id(), nowNs);
    }
  }

  private void gather(List<Peer> members, boolean isDiverged, long nowNs) {
    if (!holdWeights()) {
      return;
    }
    if (!isGathering
        && !isDiverged
        && members.stream().anyMatch(peer -> peer.state().isDiverged())) {
      // That peer takes the mirror even if nothing is mixed in, and 16-bit weights have rounded the
      // last moves otherwise.
      learner.mirror().markDirty();
    }
    isGathering = true;
    source = null;
    Optional<Peer> next =
        members.stream()
            .filter(peer -> isFinishing(peer) && !peer.state().isDiverged())
            .filter(peer -> !gathered.contains(peer.id()))
            .findFirst();
    if (next.isPresent() && !isDiverged) {
      donor = next.get().id();
      fetch.mix(next.get(), blocksFrom.getOrDefault(donor, 0), this::weightOf, nowNs);
    } else if (learner.mirror().store()) {
      offered = new Mean(random.nextLong() >>> 1 | 1, isDiverged ? 0 : gathered.size() + 1);
    }
  }

  /** Returns 1/k, where k counts the own model, those mixed into this block, and the next one. */
  private double weightOf(int block) {
    int models = 2;
    for (int blocks : blocksFrom.values()) {
      models += blocks > block ? 1 : 0;
    }
    return 1.0 / models;
  }

  /** If every model has diverged, each member leads itself, and keeps its model. */
  private boolean leads(List<Peer> members, boolean isDiverged) {
    return members.stream()
        .filter(peer -> !peer.state().isDiverged())
        .allMatch(peer -> !isDiverged && peer.slot() > learner.id());
  }

  private boolean offersBetterMean(Peer peer, boolean isDiverged) {
    Mean mean = peer.state().mean();
    return mean.id() != meanTaken && mean.prevailsOver(offered) && (mean.size() > 0 || isDiverged);
  }

  private boolean lacksMean(Peer peer) {
    return isFinishing(peer)
        && peer.state().mean().id() != offered.id()
        && peer.state().meanTaken() != offered.id();
  }

  private boolean isSeniorHolder(Peer peer) {
    return peer.state().mean().id() == offered.id() && peer.identity().isSeniorTo(self);
  }

  /** A peer may still be in the previous consensus for a moment. */
  private boolean isReady(Peer peer) {
    return isFinishing(peer) && (meanTaken == 0 || peer.state().mean().id() != meanTaken);
  }

  private static boolean isFinishing(Peer peer) {
    return peer.state().phase() == Phase.FINISHING;
  }
}
