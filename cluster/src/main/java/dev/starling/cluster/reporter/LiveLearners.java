package dev.starling.cluster.reporter;

import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.messages.ReporterMessage;
import java.util.BitSet;

/**
 * Tracks the live learners of the whole run, and the finished learners of this node. Used by the
 * node's reporter.
 */
final class LiveLearners {
  private final BitSet finished = new BitSet();
  private BitSet live;

  LiveLearners(BitSet liveAtFirst) {
    live = liveAtFirst;
  }

  /** Returns the live learners; the caller must not modify the set. */
  BitSet live() {
    return live;
  }

  /** Applies churn events; a learner that joins or leaves is no longer finished. */
  void apply(ReporterMessage.Change change) {
    live = BitSet.valueOf(change.live());
    finished.and(live);
    for (LearnerChange each : change.changes()) {
      if (each.kind() != LearnerChange.Kind.SPEED) {
        finished.clear(each.learner());
      }
    }
  }

  /** Marks a recovered learner as unfinished, since it may have returned with fewer updates. */
  void onResumed(int learner) {
    finished.clear(learner);
  }

  void onFinished(int learner) {
    finished.set(learner);
  }

  /** Returns whether this node hosts learners and all of them have finished. */
  boolean areFinished(NodeContext node) {
    BitSet unfinished = node.hosted(live);
    boolean isEmpty = unfinished.isEmpty();
    unfinished.andNot(finished);
    return !isEmpty && unfinished.isEmpty();
  }

  /** Returns whether at least as many learners have finished as this node hosts. */
  boolean hasAsManyAsLiveHere(NodeContext node) {
    return finished.cardinality() >= node.hosted(live).cardinality();
  }

  /** Returns the finished learners as {@link BitSet#toLongArray}. */
  long[] finished() {
    return finished.toLongArray();
  }
}
