package dev.starling.cluster.lane;

import dev.starling.actor.StartingState;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Applies joins and departures to a lane's learners and tracks the absent ones. An absent learner
 * keeps its slot's mailbox but is not in the lane's table, so it is not woken, measured or sent
 * frames. Used by the lane's thread.
 */
final class LaneMembership {
  private final SlotTable slots;
  private final Map<Integer, LearnerSlot> absent = new HashMap<>();

  LaneMembership(SlotTable slots) {
    this.slots = slots;
  }

  /** Registers a learner's slot, as present or as joining later. */
  void admit(LearnerSlot slot, boolean isPresent) {
    if (isPresent) {
      slots.enter(slot);
    } else if (absent.putIfAbsent(slot.learnerId(), slot) != null) {
      throw new IllegalStateException("learner " + slot.learnerId() + " already has a slot");
    }
  }

  /** Removes a slot whose actor or lane has stopped. */
  void dismiss(LearnerSlot slot) {
    slots.leave(slot);
    absent.remove(slot.learnerId(), slot);
  }

  /** Returns the slot of a present or absent learner; null without one. */
  LearnerSlot slotOf(int learner) {
    LearnerSlot present = slots.get(learner);
    return present == null ? absent.get(learner) : present;
  }

  /** Runs {@code action} on the slots of present and absent learners. */
  void forEach(Consumer<LearnerSlot> action) {
    slots.forEach(action);
    List.copyOf(absent.values()).forEach(action);
  }

  /** Applies the changes for this lane, and tells present learners which peers are reachable. */
  void apply(List<LearnerChange> changes, BitSet known, LaneRun run, long nowNs) {
    for (LearnerChange change : changes) {
      LearnerSlot slot = slotOf(change.learner());
      if (slot != null) {
        apply(change, slot, slots.get(change.learner()) != null, run, nowNs);
      }
    }
    slots.forEach(slot -> slot.onPeersChanged(known, nowNs));
    for (LearnerChange change : changes) {
      LearnerSlot slot = slots.get(change.learner());
      if (slot != null && change.isJoin()) {
        boolean awaitsModel = change.kind() == LearnerChange.Kind.AWAIT_MODEL;
        slot.beginIfNew(awaitsModel ? StartingState.NEXT_PUSH : StartingState.NEW, known, nowNs);
      }
    }
  }

  private void apply(
      LearnerChange change, LearnerSlot slot, boolean isPresent, LaneRun run, long nowNs) {
    switch (change.kind()) {
      case START, AWAIT_MODEL -> {
        if (!isPresent) {
          absent.remove(change.learner());
          run.renew(slot, change.incarnation());
          slots.enter(slot);
        }
      }
      case LEAVE, CRASH -> {
        if (isPresent) {
          slot.markAbsent(change.kind() == LearnerChange.Kind.LEAVE, nowNs);
          slots.leave(slot);
          absent.put(change.learner(), slot);
        }
      }
      case SPEED -> slot.changeSpeed(change.speed(), isPresent, nowNs);
    }
  }
}
