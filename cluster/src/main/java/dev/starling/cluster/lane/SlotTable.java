package dev.starling.cluster.lane;

import dev.starling.cluster.measure.OwnProgress;
import dev.starling.learning.message.Wake;
import dev.starling.run.DeadlineQueue;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.NanoClock;

/**
 * The learners of one lane in one run, looked up by id for frames and by slot for timers. With L
 * lanes, a lane hosts one of each L consecutive learners, so a learner's slot is its id divided by
 * L. Used by the lane's thread.
 */
public final class SlotTable {
  /** A slot has one deadline for each kind of wake. */
  private static final Wake[] WAKES = Wake.values();

  private final int lanes;
  private final NanoClock clock;
  private final LearnerSlot[] slots;
  private final DeadlineQueue deadlines;
  private final List<LearnerSlot> sending = new ArrayList<>();
  private int placed;

  SlotTable(int learners, int lanes, NanoClock clock) {
    this.lanes = lanes;
    this.clock = clock;
    slots = new LearnerSlot[(learners + lanes - 1) / lanes];
    deadlines = new DeadlineQueue(slots.length * WAKES.length);
  }

  /** Returns the number of occupied slots. */
  public int size() {
    return placed;
  }

  void forEach(Consumer<LearnerSlot> action) {
    for (LearnerSlot learnerSlot : slots) {
      if (learnerSlot != null) {
        action.accept(learnerSlot);
      }
    }
  }

  /** Returns the occupied slots in ascending order of learner id. */
  List<LearnerSlot> taken() {
    List<LearnerSlot> taken = new ArrayList<>(placed);
    forEach(taken::add);
    return taken;
  }

  /** Returns the first occupied slot at or after index {@code slot}, or null if there is none. */
  LearnerSlot nextFrom(int slot) {
    for (int i = slot; i < slots.length; i++) {
      if (slots[i] != null) {
        return slots[i];
      }
    }
    return null;
  }

  /** Returns the slot index that follows {@code learnerSlot}. */
  int slotAfter(LearnerSlot learnerSlot) {
    return slotOf(learnerSlot) + 1;
  }

  /** Returns the slot of {@code learner}, or null if it has none on this lane. */
  LearnerSlot get(int learner) {
    int slot = learner / lanes;
    LearnerSlot learnerSlot = learner >= 0 && slot < slots.length ? slots[slot] : null;
    return learnerSlot != null && learnerSlot.learnerId() == learner ? learnerSlot : null;
  }

  void enter(LearnerSlot learnerSlot) {
    int slot = slotOf(learnerSlot);
    if (slots[slot] != null) {
      throw new IllegalStateException("learner " + learnerSlot.learnerId() + " already has a slot");
    }
    slots[slot] = learnerSlot;
    placed++;
  }

  void leave(LearnerSlot learnerSlot) {
    int slot = slotOf(learnerSlot);
    if (slots[slot] == learnerSlot) {
      slots[slot] = null;
      placed--;
      clearClocks(learnerSlot);
      sending.remove(learnerSlot);
    }
  }

  void wakeAt(LearnerSlot learnerSlot, Wake kind, long deadlineNs) {
    deadlines.set(entryOf(learnerSlot, kind), deadlineNs);
  }

  void clear(LearnerSlot learnerSlot, Wake kind) {
    deadlines.clear(entryOf(learnerSlot, kind));
  }

  void clearClocks(LearnerSlot learnerSlot) {
    for (Wake kind : WAKES) {
      clear(learnerSlot, kind);
    }
  }

  /** Fires up to {@code limit} due timers in deadline order. */
  int tick(long nowNs, int limit) {
    int ticks = 0;
    while (ticks < limit && deadlines.nextDeadlineNs() <= nowNs) {
      long deadlineNs = deadlines.nextDeadlineNs();
      int entry = deadlines.poll();
      slots[entry / WAKES.length].onWake(WAKES[entry % WAKES.length], deadlineNs, clock.nanoTime());
      ticks++;
    }
    return ticks;
  }

  void addSending(LearnerSlot learnerSlot) {
    if (!sending.contains(learnerSlot)) {
      sending.add(learnerSlot);
    }
  }

  /**
   * Advances every back-pressured push as far as possible, oldest first. With the newest first, a
   * saturated link would starve some learners permanently.
   */
  int sendWaiting() {
    int progress = 0;
    int i = 0;
    while (i < sending.size()) {
      LearnerSlot learnerSlot = sending.get(i);
      progress += learnerSlot.continuePush();
      if (learnerSlot.isSending()) {
        i++;
      } else {
        sending.remove(i);
      }
    }
    return progress;
  }

  /** Returns whether a timer is due or a push is waiting. */
  boolean isWaiting(long nowNs) {
    return deadlines.nextDeadlineNs() <= nowNs || isSending();
  }

  /** Returns whether a push to another machine is waiting for the link. */
  boolean isSendingRemotely() {
    for (int i = 0; i < sending.size(); i++) {
      if (sending.get(i).isSendingRemotely()) {
        return true;
      }
    }
    return false;
  }

  boolean isSending() {
    return !sending.isEmpty();
  }

  @SuppressWarnings("EnumOrdinal") // The inverse of the look-up in WAKES.
  private int entryOf(LearnerSlot learnerSlot, Wake kind) {
    return slotOf(learnerSlot) * WAKES.length + kind.ordinal();
  }

  private int slotOf(LearnerSlot learnerSlot) {
    return learnerSlot.learnerId() / lanes;
  }

  /** Returns the highest update count and the incarnations of this lane's learners. */
  OwnProgress progress() {
    long most = 0;
    IntArrayList columns = new IntArrayList();
    IntArrayList incarnations = new IntArrayList();
    for (LearnerSlot learnerSlot : taken()) {
      VersionVector versions = learnerSlot.learner().versions();
      most = Math.max(most, Version.count(versions.own()));
      if (versions.ownColumn() >= 0) {
        columns.addInt(versions.ownColumn());
        incarnations.addInt(Version.incarnation(versions.own()));
      }
    }
    return new OwnProgress(most, columns.toIntArray(), incarnations.toIntArray());
  }
}
