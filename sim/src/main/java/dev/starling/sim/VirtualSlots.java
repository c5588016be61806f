package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.measure.LearnerActivity;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;

/** Operations over all slots of a {@link VirtualCluster}. Used by one thread. */
final class VirtualSlots {
  private final VirtualSlot[] slots;
  private final LearnerPresence presence;

  /** Wraps {@code slots}, which is indexed by learner id and not copied. */
  VirtualSlots(VirtualSlot[] slots, LearnerPresence presence) {
    this.slots = slots;
    this.presence = presence;
  }

  void forEachLive(Consumer<VirtualSlot> action) {
    BitSet live = presence.live();
    for (int id = live.nextSetBit(0); id >= 0; id = live.nextSetBit(id + 1)) {
      action.accept(slots[id]);
    }
  }

  /**
   * Returns the sum of the counters of live and departed learners.
   *
   * @param departed the latter's sum; null before the first departure
   */
  LearnerCounters counters(LearnerCounters departed) {
    LearnerCounters sum = departed;
    BitSet live = presence.live();
    for (int id = live.nextSetBit(0); id >= 0; id = live.nextSetBit(id + 1)) {
      LearnerCounters own = slots[id].learner().counters();
      sum = sum == null ? own.snapshot() : sum.plus(own);
    }
    return sum;
  }

  /** See {@link VirtualCluster#activities}. */
  List<LearnerActivity> activities(IntToDoubleFunction updateRate) {
    List<LearnerActivity> activities = new ArrayList<>();
    forEachLive(slot -> activities.add(slot.activity(updateRate.applyAsDouble(slot.id()))));
    return activities;
  }

  /** Returns the hash of {@code trace} and of the learners' current versions. */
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
      if (slot.isAbsent()) {
        slot.host().abandonValidation();
      } else {
        slot.host().close();
      }
    }
  }
}
