package dev.starling.sim;

import dev.starling.learning.LearnerState;
import java.util.BitSet;

/**
 * Tracks the live learners, their states, and which of them peers believe to be live. Used by one
 * thread.
 */
final class LearnerPresence {
  private static final double NANOS = 1e9;

  private final BitSet live = new BitSet();
  private final BitSet known = new BitSet();
  private final int[] inState = new int[LearnerState.values().length];

  private double secondsBefore;
  private long sinceNs;
  private long changes;

  /** Sets the initial learners, which all peers know of. */
  void begin(BitSet first) {
    live.or(first);
    known.or(first);
  }

  /** Returns the live learners; the caller must not modify the set. */
  BitSet live() {
    return live;
  }

  /** Returns the learners that peers believe to be live; the caller must not modify the set. */
  BitSet known() {
    return known;
  }

  /** Records a join or a departure. */
  void change(int learner, boolean isPresent, long nowNs) {
    secondsBefore = learnerSeconds(nowNs);
    sinceNs = nowNs;
    changes++;
    live.set(learner, isPresent);
  }

  /** Records that peers have learned of a join or a departure. */
  void tell(int learner, boolean isPresent) {
    known.set(learner, isPresent);
  }

  /** Returns the number of joins and departures so far. */
  long changes() {
    return changes;
  }

  /** Returns the time for which learners have been live, summed over learners. */
  double learnerSeconds(long nowNs) {
    return secondsBefore + live.cardinality() * ((nowNs - sinceNs) / NANOS);
  }

  void enter(LearnerState state) {
    inState[state.ordinal()]++;
  }

  void leave(LearnerState state) {
    inState[state.ordinal()]--;
  }

  /** Returns the number of live learners in a state. */
  int count(LearnerState state) {
    return inState[state.ordinal()];
  }

  /** Returns whether any live learner can push a model. */
  boolean anyPushes() {
    return count(LearnerState.RUNNING) + count(LearnerState.FINISHED) > 0;
  }

  /** Returns whether there are live learners and all of them have finished. */
  boolean allFinished() {
    int finished = count(LearnerState.FINISHED);
    return finished > 0 && finished == live.cardinality();
  }
}
