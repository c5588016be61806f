package dev.starling.cluster.coordinator;

import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.messages.NodePlan;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnOptions;
import dev.starling.run.ChurnPlan;
import dev.starling.run.ChurnQueue;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Executes a run's churn plan: tracks the live learners, and what to tell the nodes when. Times are
 * seconds of run time. Used by one thread.
 */
final class ChurnSchedule {
  private final ChurnQueue queue;
  private final BitSet liveAtFirst;

  /** The learners that are present according to the plan, with or without a slot. */
  private final BitSet planned;

  /** The learners that have lost their slot and have no new one yet. */
  private final BitSet lost = new BitSet();

  /** The latest change of each learner's speed and presence. */
  private final Map<Integer, NodePlan.Churn> speeds = new TreeMap<>();

  private final Map<Integer, NodePlan.Churn> presence = new TreeMap<>();

  /** The planned learners that are not lost. */
  private final BitSet live;

  /** The learners that their peers believe to be live. */
  private final BitSet known;

  /** Per learner, how often it has been started. */
  private final int[] incarnations;

  private double learnerSeconds;
  private double countedUntil;

  ChurnSchedule(ChurnPlan plan, int learners) {
    queue = new ChurnQueue(ChurnOptions.of(plan.events(), plan.detectionSeconds()), learners, 0);
    liveAtFirst = plan.liveAtFirst(learners);
    planned = (BitSet) liveAtFirst.clone();
    live = (BitSet) liveAtFirst.clone();
    known = (BitSet) live.clone();
    incarnations = new int[learners];
    live.stream().forEach(learner -> incarnations[learner] = 1);
  }

  /** Returns the time of the next event; infinite if there is none. */
  double nextSeconds() {
    return queue.nextNs() == Long.MAX_VALUE ? Double.POSITIVE_INFINITY : queue.nextNs() / 1e9;
  }

  /** Applies all events up to {@code nowSeconds}, and returns whether there were any. */
  boolean advance(double nowSeconds) {
    countUntil(nowSeconds);
    boolean isDue = nextSeconds() <= nowSeconds;
    while (nextSeconds() <= nowSeconds) {
      if (queue.isNoticeNext()) {
        ChurnQueue.Notice notice = queue.takeNotice();
        known.set(notice.learner(), notice.live() && !lost.get(notice.learner()));
      } else {
        applyNext();
      }
    }
    return isDue;
  }

  /**
   * Records that a learner has lost its slot, by a move or with its node.
   *
   * @return the learner's next incarnation
   */
  int lose(int learner, double nowSeconds) {
    countUntil(nowSeconds);
    lost.set(learner);
    live.clear(learner);
    known.clear(learner);
    // A learner that joins late has taken its first slot as incarnation 0.
    int incarnation = Math.max(1, incarnations[learner]);
    incarnations[learner] = incarnation + 1;
    if (planned.get(learner)) {
      presence.computeIfPresent(
          learner, (id, join) -> new NodePlan.Churn(join.event(), coming(learner, incarnation)));
    }
    return incarnation;
  }

  /** Records that a learner has a new slot; the plan decides whether the learner is live. */
  void regain(int learner, double nowSeconds) {
    countUntil(nowSeconds);
    lost.clear(learner);
    live.set(learner, planned.get(learner));
    known.set(learner, planned.get(learner));
  }

  /** Returns the changes that bring these learners up to date, whatever their node has missed. */
  List<NodePlan.Churn> latestOf(BitSet learners) {
    return Stream.concat(speeds.values().stream(), presence.values().stream())
        .filter(churn -> learners.get(churn.change().learner()))
        .toList();
  }

  /** Returns the learners that peers believe to be live; the caller must not modify the set. */
  BitSet known() {
    return known;
  }

  /** Returns a copy of each learner's first unused incarnation. */
  int[] incarnations() {
    return incarnations.clone();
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

  private void applyNext() {
    int index = queue.taken();
    long dueNs = queue.nextNs();
    ChurnEvent event = queue.takeEvent(dueNs);
    int learner = event.learner();
    switch (event.kind()) {
      case JOIN -> {
        if (!planned.get(learner)) {
          presence.put(
              learner, new NodePlan.Churn(index, coming(learner, incarnations[learner]++)));
          planned.set(learner);
          live.set(learner, !lost.get(learner));
          queue.giveNotice(learner, true, dueNs);
        }
      }
      case LEAVE, CRASH -> {
        if (planned.get(learner)) {
          presence.put(
              learner,
              new NodePlan.Churn(
                  index, LearnerChange.leaving(learner, event.kind() == ChurnEvent.Kind.LEAVE)));
          planned.clear(learner);
          live.clear(learner);
          if (event.kind() == ChurnEvent.Kind.CRASH) {
            queue.giveNotice(learner, false, dueNs);
          } else {
            known.clear(learner);
          }
        }
      }
      case SPEED ->
          speeds.put(
              learner, new NodePlan.Churn(index, LearnerChange.speed(learner, event.speed())));
    }
  }

  private LearnerChange coming(int learner, int incarnation) {
    int first = live.nextSetBit(0);
    boolean hasPeer = (first == learner ? live.nextSetBit(learner + 1) : first) >= 0;
    boolean findsAModel = incarnation > 0 && hasPeer;
    LearnerChange.Kind kind =
        findsAModel ? LearnerChange.Kind.AWAIT_MODEL : LearnerChange.Kind.START;
    return LearnerChange.coming(learner, kind, incarnation);
  }
}
