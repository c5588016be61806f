package dev.starling.group;

import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.collections.LongHashSet;

/**
 * Decides when a member must copy a peer's model instead of exchanging with that peer, because
 * averaging would undo half of what the peer has learned.
 *
 * <p>A difference in {@link ModelAge} alone is no reason: on a slow link, members that exchange all
 * the time differ by many steps. The age decides only between models that have not been kept close:
 * those of different {@link Origin}s, those of members that meet for the first time, and that of a
 * member which {@link PeerSpeeds} has found absent.
 *
 * <p>Loaded weights without a checkpoint have the age 0. They win over fresh ones of that age, but
 * not over a trained model, because a restarted member loads its weights again. Used by one thread.
 */
final class ModelPrecedence {
  private final MemberIdentity self;
  private final SharedModel shared;
  private final PeerSpeeds speeds;
  private final GroupProgress progress;

  /**
   * The ids of the peers whose models were not far ahead when this member last caught up or met
   * them.
   */
  private final LongHashSet met = new LongHashSet();

  ModelPrecedence(
      MemberIdentity self, SharedModel shared, PeerSpeeds speeds, GroupProgress progress) {
    this.progress = progress;
    this.self = self;
    this.shared = shared;
    this.speeds = speeds;
  }

  /**
   * Lets a new member's loaded weights override the models that it outscores, if these are still
   * untrained or began while the trainer was loading. Their members may step before they hear of
   * this one, so a comparison of ages would not last.
   */
  void overrideFreshModels(GroupView view) {
    for (Peer peer : view.peers()) {
      Origin own = Origin.of(shared);
      Origin other = peer.state().origin();
      if (own.outscores(other) && (isUntrained(other, view) || beganWhileLoading(other))) {
        own.overriding(other).writeTo(shared);
      }
    }
  }

  /**
   * Lets weights that the trainer has loaded between the join and its first step override the model
   * with which it began, unless that was trained already.
   */
  void followLoad() {
    long score = shared.get(HeaderWord.LOAD_SCORE);
    if (shared.modelAge() == 0 && score > shared.get(HeaderWord.ORIGIN_SCORE)) {
      Origin.own(0, score, self.startedMs()).overriding(Origin.of(shared)).writeTo(shared);
      progress.continueFrom((double) shared.stepsBefore());
    }
  }

  /** Whether a peer has yet to hear that it must copy this model, and would still mix with it. */
  boolean isUnheard(GroupView view) {
    Origin own = Origin.of(shared);
    return view.peers().stream()
        .anyMatch(peer -> own.overrides(peer.state().origin()) && peer.isExchanging());
  }

  /** An idle member has an untrained model even while the others of its origin train. */
  private static boolean isUntrained(Origin origin, GroupView view) {
    return view.peers().stream()
        .noneMatch(peer -> ageOf(peer) > 0 && peer.state().origin().equals(origin));
  }

  private boolean beganWhileLoading(Origin origin) {
    long loadingSinceMs = shared.get(HeaderWord.LOADING_SINCE_MS);
    return loadingSinceMs != 0 && loadingSinceMs <= origin.startedMs();
  }

  /** Returns the peers whose models a new member must take rather than keep its own. */
  List<Peer> predecessors(GroupView view) {
    return withoutOverridden(view.peers().stream().filter(this::precedes).toList());
  }

  private static List<Peer> withoutOverridden(List<Peer> peers) {
    List<Origin> origins = peers.stream().map(peer -> peer.state().origin()).toList();
    return peers.stream()
        .filter(peer -> origins.stream().noneMatch(each -> each.overrides(peer.state().origin())))
        .toList();
  }

  private boolean precedes(Peer peer) {
    long lead = leadOf(peer);
    return !peer.state().isDiverged()
        && (lead == 0 ? peer.hasModel() || peer.identity().isSeniorTo(self) : lead > 0);
  }

  /** Returns the peers whose models a member that catches up may copy. */
  List<Peer> ahead(GroupView view) {
    return withoutOverridden(view.peers().stream().filter(this::isAhead).toList());
  }

  /**
   * Whether a peer is ahead with a model that has not been exchanged with this member's. A peer
   * that is still joining counts, because its first request may overtake its next heartbeat.
   */
  boolean supersedes(Peer peer) {
    return isAhead(peer) && (isOfOtherOrigin(peer) || !met.contains(peer.id()));
  }

  /** Whether any peer {@link #supersedes} this member; the others count as met from now on. */
  boolean isSuperseded(GroupView view) {
    boolean isSuperseded = false;
    for (Peer peer : view.peers()) {
      if (supersedes(peer)) {
        isSuperseded = true;
      } else if (peer.hasModel() && !peer.state().isDiverged()) {
        met.add(peer.id());
      }
    }
    return isSuperseded;
  }

  /** Whether a peer has trained far while this member made few steps or none. */
  boolean wasAbsent(GroupView view) {
    for (Peer peer : view.peers()) {
      if (isAhead(peer) && speeds.isFarBehind(peer)) {
        return true;
      }
    }
    return false;
  }

  /** Forgets the missed steps. A peer that is out of reach now is ranked anew when it returns. */
  void onCaughtUp(GroupView view) {
    speeds.onCaughtUp();
    met.removeIfLong(id -> view.peer(id).filter(peer -> !peer.isOverdue()).isEmpty());
  }

  /**
   * Counts the model that has arrived as current. The copy of a large model is many steps old on
   * arrival, but another would be no younger.
   */
  void onArrived(GroupView view) {
    speeds.onCaughtUp();
    met.clear();
    view.members().forEach(peer -> met.add(peer.id()));
  }

  /**
   * Takes the age of the model that has been copied, and the progress of those that train it.
   *
   * @param donor as it was when it was chosen
   * @param isNew whether this member has no progress in the group yet
   */
  void onCopied(Peer donor, GroupView view, boolean isNew) {
    Origin origin = donor.state().origin();
    if (shared.getDouble(HeaderWord.RECENT_CHANGE) == 0) {
      // Each copy restarts the first window of the jump detector, which is blind until it ends.
      shared.setDouble(HeaderWord.RECENT_CHANGE, donor.heartbeat().trainer().recentChange());
    }
    if (isNew || isOfOtherOrigin(donor)) {
      double mean = trainersOf(donor, view).mapToLong(Peer::progress).average().orElseThrow();
      long steps = shared.get(HeaderWord.STEPS);
      shared.set(HeaderWord.STEPS_BEFORE, Math.max(0, Math.round(mean) - steps));
      takeProgress(donor, view);
      shared.setDouble(HeaderWord.RECENT_CHANGE, donor.heartbeat().trainer().recentChange());
    }
    if (ageLeadOf(donor) > 0 || origin.overrides(Origin.of(shared))) {
      shared.add(HeaderWord.INHERITED_AGE, ageLeadOf(donor));
    }
    origin.writeTo(shared);
  }

  /** Takes the age and the progress of the model that has replaced a diverged one. */
  void onReplaced(Peer donor, GroupView view) {
    onCopied(donor, view, false);
    shared.add(HeaderWord.INHERITED_AGE, ageLeadOf(donor));
    takeProgress(donor, view);
  }

  private void takeProgress(Peer donor, GroupView view) {
    progress.continueFrom(
        trainersOf(donor, view)
            .mapToDouble(peer -> peer.heartbeat().trainer().progress())
            .max()
            .orElseThrow());
  }

  /** Returns the healthy members of the donor's origin, or the donor if all have gone. */
  private static Stream<Peer> trainersOf(Peer donor, GroupView view) {
    List<Peer> trainers =
        view.members().stream()
            .filter(peer -> peer.state().origin().isLike(donor.state().origin()))
            .filter(peer -> !peer.state().isDiverged())
            .toList();
    return trainers.isEmpty() ? Stream.of(donor) : trainers.stream();
  }

  boolean isOfOtherOrigin(Peer peer) {
    return !peer.state().origin().isLike(Origin.of(shared));
  }

  /** Whether the peer must copy this member's model, because of their origins. */
  boolean isAheadOfOtherOrigin(Peer peer) {
    return isOfOtherOrigin(peer) && leadOf(peer) < 0;
  }

  private boolean isAhead(Peer peer) {
    return !peer.state().isDiverged() && leadOf(peer) > leadAllowed(peer);
  }

  private long leadAllowed(Peer peer) {
    return isOfOtherOrigin(peer) ? 0 : PeerSpeeds.MAX_MISSED_STEPS;
  }

  /** Returns the peer's lead in steps, or ±1 where the origins decide. */
  private long leadOf(Peer peer) {
    Origin own = Origin.of(shared);
    Origin other = peer.state().origin();
    long steps = ageLeadOf(peer);
    if (other.overrides(own) || (steps == 0 && other.outscores(own))) {
      return 1;
    }
    return own.overrides(other) || (steps == 0 && own.outscores(other)) ? -1 : steps;
  }

  private long ageLeadOf(Peer peer) {
    return ageOf(peer) - shared.modelAge();
  }

  private static long ageOf(Peer peer) {
    return peer.heartbeat().modelAge();
  }
}
