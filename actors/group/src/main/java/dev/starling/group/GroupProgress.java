package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;

/**
 * Measures the training that is in the group's model. A step of one of n members moves their mean
 * model by 1/n of its length, and so adds 1/n. The steps of a diverged member add nothing, unless
 * all have diverged, because the loops must still end.
 *
 * <p>While the members stay the same, that is their mean step count. When they change, the mean
 * jumps although the model does not, and a {@link ProgressOffset} takes up the jump. Members that
 * count the same members agree on the largest of their offsets, so parts of a group that meet again
 * continue from the more advanced part. Used by one thread.
 */
final class GroupProgress {
  private final long self;
  private final SharedModel shared;
  private final ExternalLearner learner;
  private ProgressOffset offset = ProgressOffset.NONE;
  private long stepsBefore;
  private int counted;

  /**
   * @param self this member's id
   */
  GroupProgress(long self, SharedModel shared, ExternalLearner learner) {
    this.self = self;
    this.shared = shared;
    this.learner = learner;
  }

  ProgressOffset offset() {
    return offset;
  }

  /** Continues from the progress of a model that the member has copied. */
  void continueFrom(double progress) {
    shared.setDouble(HeaderWord.PROGRESS_LEAD, progress - (double) ownCount());
    offset = ProgressOffset.NONE;
  }

  /** Returns the steps of a slot's holder, counted from the group's mean when it joined. */
  long countOf(PeerTable peers, int slot) {
    Peer peer = peers.at(slot);
    return Math.max(peer.progress(), peer.state().stepsBefore() + learner.stepsOf(slot));
  }

  /** Writes the progress into the header. */
  void update(PeerTable peers, boolean isDiverged) {
    long before = shared.stepsBefore();
    long own = before + shared.get(HeaderWord.STEPS);
    long healthy = slotsOfThisModel(peers, false);
    long slots = healthy == 0 && isDiverged ? slotsOfThisModel(peers, true) : healthy;
    boolean countsItself = !isDiverged || healthy == 0;
    long sum = countsItself ? own : 0;
    long members = countsItself ? hashOf(self, before) : 0;
    for (long rest = slots; rest != 0; rest &= rest - 1) {
      int slot = Long.numberOfTrailingZeros(rest);
      sum += countOf(peers, slot);
      members += hashOf(peers.at(slot).id(), peers.at(slot).state().stepsBefore());
    }
    int count = Long.bitCount(slots) + (countsItself ? 1 : 0);
    double mean = (double) sum / count;
    if (members != offset.members()) {
      offset = new ProgressOffset(members, offsetAfterChange(before, own, mean, count));
    }
    for (long rest = slots; rest != 0; rest &= rest - 1) {
      ProgressOffset other = peers.at(Long.numberOfTrailingZeros(rest)).state().progressOffset();
      if (other.members() == members && other.steps() > offset.steps()) {
        offset = other;
      }
    }
    stepsBefore = before;
    counted = count;
    shared.setDouble(HeaderWord.PROGRESS, mean + offset.steps());
    shared.setDouble(HeaderWord.PROGRESS_LEAD, mean + offset.steps() - (double) own);
  }

  private double offsetAfterChange(long before, long own, double mean, int count) {
    if (offset.equals(ProgressOffset.NONE)) {
      // While its node was down, the trainer has added its own steps to the progress.
      return (double) own + shared.getDouble(HeaderWord.PROGRESS_LEAD) - mean;
    }
    if (before != stepsBefore) {
      // The trainer has loaded a saved progress.
      return (double) own - mean;
    }
    // Members that wait for each other hear of each other in any order.
    boolean isGathering = shared.get(HeaderWord.JOINED) == 0 && count > counted;
    return isGathering ? offset.steps() : shared.getDouble(HeaderWord.PROGRESS) - mean;
  }

  /** Leaves out peers of another origin: one side is about to take the other's progress. */
  private long slotsOfThisModel(PeerTable peers, boolean areDiverged) {
    Origin origin = Origin.of(shared);
    long slots = 0;
    for (long rest = peers.joined() & ~(1L << learner.id()); rest != 0; rest &= rest - 1) {
      MemberState state = peers.at(Long.numberOfTrailingZeros(rest)).state();
      if (state.isDiverged() == areDiverged && state.origin().isLike(origin)) {
        slots |= Long.lowestOneBit(rest);
      }
    }
    return slots;
  }

  private long ownCount() {
    return shared.stepsBefore() + shared.get(HeaderWord.STEPS);
  }

  /** An id is random and odd. */
  private static long hashOf(long id, long stepsBefore) {
    return id * (2 * stepsBefore + 1);
  }
}
