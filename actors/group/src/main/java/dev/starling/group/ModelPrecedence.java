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
 * those that descend from different checkpoints, those of members that meet for the first time, and
 * that of a member which {@link PeerSpeeds} has found absent. Used by one thread.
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

  /** Returns the peers whose models a new member must take rather than keep its own. */
  List<Peer> predecessors(GroupView view) {
    return view.peers().stream().filter(this::precedes).toList();
  }

  private boolean precedes(Peer peer) {
    long lead = leadOf(peer);
    return !peer.state().isDiverged()
        && (lead == 0 ? peer.hasModel() || peer.identity().isSeniorTo(self) : lead > 0);
  }

  /** Returns the peers whose models a member that catches up may copy. */
  List<Peer> ahead(GroupView view) {
    return view.peers().stream().filter(this::isAhead).toList();
  }

  /**
   * Whether a peer is ahead with a model that has not been exchanged with this member's. A peer
   * that is still joining counts, because its first request may overtake its next heartbeat.
   */
  boolean supersedes(Peer peer) {
    return isAhead(peer) && (isOfOtherCheckpoint(peer) || !met.contains(peer.id()));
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
    long checkpointAge = donor.state().checkpointAge();
    if (shared.getDouble(HeaderWord.RECENT_CHANGE) == 0) {
      // Each copy restarts the first window of the jump detector, which is blind until it ends.
      shared.setDouble(HeaderWord.RECENT_CHANGE, donor.heartbeat().trainer().recentChange());
    }
    if (isNew || isOfOtherCheckpoint(donor)) {
      double mean = trainersOf(donor, view).mapToLong(Peer::progress).average().orElseThrow();
      long steps = shared.get(HeaderWord.STEPS);
      shared.set(HeaderWord.STEPS_BEFORE, Math.max(0, Math.round(mean) - steps));
      takeProgress(donor, view);
      shared.setDouble(HeaderWord.RECENT_CHANGE, donor.heartbeat().trainer().recentChange());
    }
    shared.add(HeaderWord.INHERITED_AGE, Math.max(0, leadOf(donor)));
    shared.set(HeaderWord.CHECKPOINT_AGE, checkpointAge);
  }

  /** Takes the age and the progress of the model that has replaced a diverged one. */
  void onReplaced(Peer donor, GroupView view) {
    onCopied(donor, view, false);
    shared.add(HeaderWord.INHERITED_AGE, leadOf(donor));
    takeProgress(donor, view);
  }

  private void takeProgress(Peer donor, GroupView view) {
    progress.continueFrom(
        trainersOf(donor, view)
            .mapToDouble(peer -> peer.heartbeat().trainer().progress())
            .max()
            .orElseThrow());
  }

  /** Returns the healthy members of the donor's checkpoint, or the donor if all have gone. */
  private static Stream<Peer> trainersOf(Peer donor, GroupView view) {
    List<Peer> trainers =
        view.members().stream()
            .filter(peer -> peer.state().checkpointAge() == donor.state().checkpointAge())
            .filter(peer -> !peer.state().isDiverged())
            .toList();
    return trainers.isEmpty() ? Stream.of(donor) : trainers.stream();
  }

  boolean isOfOtherCheckpoint(Peer peer) {
    return peer.state().checkpointAge() != shared.get(HeaderWord.CHECKPOINT_AGE);
  }

  private boolean isAhead(Peer peer) {
    return !peer.state().isDiverged() && leadOf(peer) > leadAllowed(peer);
  }

  private long leadAllowed(Peer peer) {
    return isOfOtherCheckpoint(peer) ? 0 : PeerSpeeds.MAX_MISSED_STEPS;
  }

  private long leadOf(Peer peer) {
    return ageOf(peer) - shared.modelAge();
  }

  private static long ageOf(Peer peer) {
    return peer.heartbeat().modelAge();
  }
}
