package dev.starling.sim;

import dev.starling.check.Check;
import dev.starling.checkpoint.Checkpoint;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnQueue;
import dev.starling.run.LearnerSource;
import dev.starling.summary.ChurnSummary;
import java.util.BitSet;

/** Adds and removes learners as churn dictates, and notifies their peers. Used by one thread. */
final class VirtualMembership {
  private final VirtualCluster cluster;
  private final VirtualSlot[] slots;
  private final LearnerSource source;
  private final ChurnQueue churn;
  private final MemoryCheckpoints checkpoints;
  private final LearnerPresence presence;
  private LearnerCounters departed = new LearnerCounters();
  private ChurnSummary counters = ChurnSummary.NONE;

  VirtualMembership(
      VirtualCluster cluster,
      VirtualSlot[] slots,
      LearnerSource source,
      ChurnQueue churn,
      MemoryCheckpoints checkpoints,
      LearnerPresence presence) {
    this.cluster = cluster;
    this.slots = slots;
    this.source = source;
    this.churn = churn;
    this.checkpoints = checkpoints;
    this.presence = presence;
  }

  /** Returns the time of the next churn event or notice. */
  long nextNs() {
    return churn.nextNs();
  }

  /** Returns the counts of departures and recoveries. */
  ChurnSummary counters() {
    return counters;
  }

  /** Returns the counts of departed learners, minus those restored from checkpoints. */
  LearnerCounters departed() {
    return departed;
  }

  /** Creates the learners that are present from the start. */
  void placeFirst() {
    BitSet first = new BitSet();
    first.set(0, slots.length);
    first.andNot(churn.absentAtFirst());
    Check.argument(!first.isEmpty(), "churn must leave at least one learner at the start");
    presence.begin(first);
    first.stream().forEach(this::learnerSlot);
  }

  /** Tells a learner which peers are live, unless all are. */
  void announceLivePeers(VirtualSlot slot) {
    if (presence.known().cardinality() < slots.length) {
      slot.onPeersChanged(presence.known(), cluster.nowNs());
    }
  }

  /** Processes the next churn event or notice. */
  void advance(long nowNs) {
    if (churn.isNoticeNext()) {
      ChurnQueue.Notice notice = churn.takeNotice();
      tell(notice.learner(), notice.live());
      return;
    }
    ChurnEvent event = churn.takeEvent(nowNs);
    int id = event.learner();
    switch (event.kind()) {
      case JOIN -> join(id, nowNs);
      case LEAVE -> {
        if (presence.live().get(id) && slots[id].learner().hasOwnState()) {
          checkpoints.save(slots[id].learner(), nowNs);
        }
        if (depart(id, nowNs)) {
          tell(id, false);
        }
      }
      case CRASH -> {
        if (depart(id, nowNs)) {
          churn.giveNotice(id, false, nowNs);
        }
      }
      case SPEED -> slots[id].changeSpeed(event.speed());
    }
  }

  private void learnerSlot(int id) {
    Learner fresh = source.newLearner(id, slots[id].incarnation());
    slots[id].occupy(fresh);
    presence.enter(fresh.state());
  }

  private void join(int id, long nowNs) {
    if (presence.live().get(id)) {
      return;
    }
    boolean comesBack = slots[id].incarnation() > 0;
    boolean findsAModel = presence.anyPushes();
    change(id, true, nowNs);
    learnerSlot(id);
    announceLivePeers(slots[id]);
    if (comesBack) {
      comeBack(slots[id], findsAModel, nowNs);
    } else {
      slots[id].start(nowNs);
    }
    churn.giveNotice(id, true, nowNs);
  }

  private void comeBack(VirtualSlot slot, boolean findsAModel, long nowNs) {
    Checkpoint saved = checkpoints.of(slot.id());
    long before = slot.updatesMadeBefore();
    if (saved != null) {
      slot.restore(saved.state(), nowNs);
      // The restored counts are already in the departed learners' totals.
      departed = departed.minus(slot.learner().counters());
      counters = counters.withRestored(before - slot.learner().updatesMade());
    } else if (findsAModel) {
      slot.awaitModel(nowNs);
      counters = counters.withAwaiting(before);
    } else {
      slot.start(nowNs);
      counters = counters.withFresh(before);
    }
  }

  private boolean depart(int id, long nowNs) {
    if (!presence.live().get(id)) {
      return false;
    }
    change(id, false, nowNs);
    cluster.silence(id);
    LearnerCounters counted = slots[id].vacate(nowNs);
    departed = departed.plus(counted);
    counters = counters.withDeparture();
    presence.leave(LearnerState.STOPPED);
    return true;
  }

  private void change(int id, boolean isPresent, long nowNs) {
    presence.change(id, isPresent, nowNs);
    cluster.trace().add(nowNs ^ (long) id << Integer.SIZE);
  }

  private void tell(int changed, boolean isPresent) {
    presence.tell(changed, isPresent);
    BitSet live = presence.live();
    for (int id = live.nextSetBit(0); id >= 0; id = live.nextSetBit(id + 1)) {
      slots[id].onPeersChanged(presence.known(), cluster.nowNs());
    }
  }
}
