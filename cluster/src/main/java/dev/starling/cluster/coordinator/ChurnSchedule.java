package dev.starling.cluster.coordinator;

import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnPlan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Executes a run's churn plan: tracks the live learners, and what to tell the nodes when. Times are
 * seconds of run time. Used by one thread.
 */
final class ChurnSchedule {
  private final ChurnPlan plan;
  private final BitSet liveAtFirst;

  /** The learners that are present according to the plan, with or without a slot. */
  private final BitSet planned;

  /** The learners that have lost their slot and have no new one yet. */
  private final BitSet lost = new BitSet();

  /** The learners that have taken a new slot since the last {@link #take}. */
  private final BitSet moved = new BitSet();

  /** The planned learners that are not lost. */
  private final BitSet live;

  /** The learners that their peers believe to be live. */
  private final BitSet known;

  /** Per learner, how often it has been started. */
  private final int[] incarnations;

  private final ArrayDeque<Notice> notices = new ArrayDeque<>();
  private int next;
  private double learnerSeconds;
  private double countedUntil;

  ChurnSchedule(ChurnPlan plan, int learners) {
    this.plan = plan;
    liveAtFirst = plan.liveAtFirst(learners);
    planned = (BitSet) liveAtFirst.clone();
    live = (BitSet) liveAtFirst.clone();
    known = (BitSet) live.clone();
    incarnations = new int[learners];
    live.stream().forEach(learner -> incarnations[learner] = 1);
  }

  /** Returns the time of the next event; infinite if there is none. */
  double nextSeconds() {
    double event =
        next == plan.events().size() ? Double.POSITIVE_INFINITY : plan.events().get(next).seconds();
    return notices.isEmpty() ? event : Math.min(event, notices.peek().seconds());
  }

  /** Consumes all events up to {@code nowSeconds}, and returns them for the nodes to apply. */
  ReporterMessage.Change take(String runId, double nowSeconds) {
    countUntil(nowSeconds);
    List<LearnerChange> changes = new ArrayList<>();
    // A node admits a learner to a new slot as present or absent by the start of the plan.
    moved.stream()
        .filter(learner -> planned.get(learner) != liveAtFirst.get(learner))
        .mapToObj(
            learner -> planned.get(learner) ? coming(learner) : LearnerChange.leaving(learner))
        .forEach(changes::add);
    moved.clear();
    while (nextSeconds() <= nowSeconds) {
      if (!notices.isEmpty() && notices.peek().seconds() <= nextSeconds()) {
        Notice notice = notices.poll();
        known.set(notice.learner(), notice.isPresent() && !lost.get(notice.learner()));
      } else {
        add(plan.events().get(next++), changes);
      }
    }
    return new ReporterMessage.Change(runId, changes, live.toLongArray(), known.toLongArray());
  }

  /**
   * Records the unplanned loss of a learner with its node.
   *
   * @return the learner's next incarnation
   */
  int lose(int learner, double nowSeconds) {
    countUntil(nowSeconds);
    lost.set(learner);
    moved.clear(learner);
    live.clear(learner);
    known.clear(learner);
    return incarnations[learner]++;
  }

  /** Records that a learner has a new slot; the plan decides whether the learner is live. */
  void regain(int learner, double nowSeconds) {
    countUntil(nowSeconds);
    lost.clear(learner);
    moved.set(learner);
    live.set(learner, planned.get(learner));
    known.set(learner, planned.get(learner));
  }

  /** Makes the next {@link #take} state again which of these learners the plan has changed. */
  void repeatFor(BitSet learners) {
    moved.or(learners);
  }

  /** Returns whether a node starts a learner in a new slot at once, and the plan keeps it there. */
  boolean beginsAtOnce(int learner) {
    return liveAtFirst.get(learner) && planned.get(learner);
  }

  /** Continues from the incarnations that an earlier schedule had reached. */
  void resume(int[] current) {
    for (int learner = 0; learner < incarnations.length; learner++) {
      incarnations[learner] = Math.max(incarnations[learner], current[learner] + 1);
    }
  }

  /** Returns the live learners; the caller must not modify the set. */
  BitSet live() {
    return live;
  }

  /** Returns the time for which learners have been live, summed over learners. */
  double learnerSeconds(double nowSeconds) {
    return learnerSeconds + live.cardinality() * (nowSeconds - countedUntil);
  }

  private void countUntil(double nowSeconds) {
    learnerSeconds = learnerSeconds(nowSeconds);
    countedUntil = nowSeconds;
  }

  private void add(ChurnEvent event, List<LearnerChange> changes) {
    int learner = event.learner();
    switch (event.kind()) {
      case JOIN -> {
        if (!planned.get(learner) && !lost.get(learner)) {
          changes.add(coming(learner));
          live.set(learner);
          giveNotice(event);
        }
        planned.set(learner);
      }
      case LEAVE, CRASH -> {
        planned.clear(learner);
        if (live.get(learner)) {
          changes.add(LearnerChange.leaving(learner));
          live.clear(learner);
          if (event.kind() == ChurnEvent.Kind.CRASH) {
            giveNotice(event);
          } else {
            known.clear(learner);
          }
        }
      }
      case SPEED -> changes.add(LearnerChange.speed(learner, event.speed()));
    }
  }

  /** Returns the change that starts a learner's next incarnation. */
  private LearnerChange coming(int learner) {
    int incarnation = incarnations[learner]++;
    int first = live.nextSetBit(0);
    boolean hasPeer = (first == learner ? live.nextSetBit(learner + 1) : first) >= 0;
    boolean findsAModel = incarnation > 0 && hasPeer;
    LearnerChange.Kind kind =
        findsAModel ? LearnerChange.Kind.AWAIT_MODEL : LearnerChange.Kind.START;
    return LearnerChange.coming(learner, kind, incarnation);
  }

  /** Schedules the notice to peers after the plan's detection time. */
  private void giveNotice(ChurnEvent event) {
    notices.add(
        new Notice(
            event.seconds() + plan.detectionSeconds(),
            event.learner(),
            event.kind() == ChurnEvent.Kind.JOIN));
  }

  private record Notice(double seconds, int learner, boolean isPresent) {}
}
