package dev.starling.group;

import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import java.util.stream.Collectors;

/**
 * Decides who saves the model, and keeps a restarted member from training after the end.
 *
 * <p>Training may continue after a consensus, so a consensus alone is not the end. A member
 * <i>rests</i> from a consensus until its next step, and the group has ended when its members leave
 * while they rest. A member that its job has restarted waits while nobody trains, and then either
 * joins those who go on, or gives up. Any other member joins as usual, so a new job can use the
 * group's name. Used by one thread.
 */
record GroupEnd(MemberIdentity self, SharedModel shared) {

  /** Whether a restarted member must not join yet, because the group may be about to end. */
  boolean mustWait(GroupView view) {
    return isRejoining()
        && !view.members().isEmpty()
        && view.members().stream()
            .map(Peer::state)
            .noneMatch(state -> state.phase().isTraining() && !state.isResting());
  }

  /** Whether the group has ended before this restarted member could join it. */
  boolean hasEnded(GroupView view) {
    return isRejoining()
        && view.finalMean() != 0
        && view.isSearchOver()
        && view.members().isEmpty();
  }

  /**
   * Records a consensus that θ holds, before the trainer is told.
   *
   * @param isFirst whether no peer has returned from this consensus
   */
  void onConsensus(Mean mean, boolean isFirst, long steps, GroupView view) {
    // The others may have begun their last consensus just before this member joined.
    boolean hasMissedEnd =
        shared.get(HeaderWord.RESTARTED) != 0
            && shared.get(HeaderWord.RESTING_UNTIL) == 0
            && mean.size() == 1
            && view.finalMean() != 0
            && view.finalMean() != shared.get(HeaderWord.MEAN_TAKEN);
    shared.set(HeaderWord.CONSENSUS_SAVER, isFirst && mean.size() > 0 && !hasMissedEnd ? 1 : 0);
    shared.set(HeaderWord.RESTING_UNTIL, steps + 1);
    shared.set(HeaderWord.MEAN_TAKEN, mean.id());
  }

  /** Writes who saves during training, and for whom a consensus would wait. */
  void write(MemberState own, GroupView view) {
    boolean saves =
        !own.isDiverged() && view.members().stream().noneMatch(peer -> savesFirst(peer, own));
    shared.set(HeaderWord.SAVER, saves ? 1 : 0);
    if (own.phase() == Phase.FINISHING) {
      shared.setAwaited(
          view.members().stream()
              .filter(peer -> peer.state().phase().isTraining())
              .map(peer -> peer.identity().address() + " at its step " + peer.heartbeat().steps())
              .collect(Collectors.joining(", ")));
    }
  }

  /** Prefers a member whose loop still runs and whose model is current, and then the senior. */
  private boolean savesFirst(Peer peer, MemberState own) {
    boolean isTraining = peer.state().phase() == Phase.TRAINING;
    return !peer.state().isDiverged()
        && !peer.isOverdue()
        && (isTraining == (own.phase() == Phase.TRAINING)
            ? peer.identity().isSeniorTo(self)
            : isTraining);
  }

  private boolean isRejoining() {
    return shared.get(HeaderWord.RESTARTED) != 0 && shared.get(HeaderWord.JOINED) == 0;
  }
}
