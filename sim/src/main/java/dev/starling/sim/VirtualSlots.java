package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.measure.LearnerActivity;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;

/** All slots of a {@link VirtualCluster}, and what is asked of all of them. Used by one thread. */
final class VirtualSlots {
  private final VirtualSlot[] slots;
  private final LearnerPresence roster;

  /**
   * @param slots by learner; not copied
   */
  VirtualSlots(VirtualSlot[] slots, LearnerPresence roster) {
    this.slots = slots;
    this.roster = roster;
  }

  void forEachLive(Consumer<VirtualSlot> action) {
    BitSet live = roster.live();
    for (int id = live.nextSetBit(0); id >= 0; id = live.nextSetBit(id + 1)) {
      action.accept(slots[id]);
    }
  }

  /**
   * Sum over the learners that are there and those that have gone.
   *
   * @param departed of the latter; null when nobody has
   */
  LearnerCounters counters(LearnerCounters departed) {
    LearnerCounters sum = departed;
    BitSet live = roster.live();
    for (int id = live.nextSetBit(0); id >= 0; id = live.nextSetBit(id + 1)) {
      LearnerCounters own = slots[id].learner().counters();
      sum = sum == null ? own.snapshot() : sum.plus(own);
    }
    return sum;
  }

  /** What each live learner has done since it came; see {@link VirtualCluster#activities}. */
  List<LearnerActivity> activities(IntToDoubleFunction updateRate) {
    List<LearnerActivity> activities = new ArrayList<>();
    forEachLive(slot -> activities.add(slot.activity(updateRate.applyAsDouble(slot.id()))));
    return activities;
  }

  /** The hash of {@code trace} and of the versions of all learners now. */
  long traceHash(TraceHash trace) {
    TraceHash hash = new TraceHash();
    hash.add(trace.value());
    for (VirtualSlot slot : slots) {
      hash.add(slot.newestVersion());
      Learner learner = slot.learner();
      for (int column = 0; learner != null && column < learner.versions().count(); column++) {
        hash.add(learner.versions().column(column));
      }
    }
    return hash.value();
  }

  void closeLearners() {
    for (VirtualSlot slot : slots) {
      if (!slot.isAway()) {
        slot.learner().close();
      }
    }
  }
}
