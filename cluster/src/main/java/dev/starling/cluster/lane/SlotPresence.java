package dev.starling.cluster.lane;

import dev.starling.learning.LearnerState;
import org.agrona.concurrent.NanoClock;

/**
 * Tracks how long a learner has been present in its slot, and its state when the clocks stopped.
 * Uses machine time, which is comparable across lanes. Used by the lane's thread.
 */
final class SlotPresence {
  private static final double NS_PER_SECOND = 1e9;
  private static final long RUNNING = Long.MAX_VALUE;

  private final NanoClock clock;
  private boolean begun;
  private long begunNs;
  private long stoppedNs = RUNNING;

  /** Null before the stop. */
  private LearnerState stoppedAs;

  SlotPresence(NanoClock clock) {
    this.clock = clock;
  }

  /** Records the start of the learner or of its replacement. */
  void begin() {
    begunNs = clock.nanoTime();
    begun = true;
  }

  /** Records the learner's departure; its time present is 0 until it starts again. */
  void end() {
    begun = false;
  }

  /** Records the stop of the clocks and the learner's state at that moment. */
  void stop(LearnerState as) {
    stoppedAs = as;
    stoppedNs = clock.nanoTime();
  }

  /** Returns true until the clocks stop. */
  boolean isRunning() {
    return stoppedNs == RUNNING;
  }

  /** Returns whether the current state {@code now}, or the state at the stop, is {@code asked}. */
  boolean isOrStoppedAs(LearnerState asked, LearnerState now) {
    return now == asked || stoppedAs == asked;
  }

  /** Returns whether the learner was active when the clocks stopped. */
  boolean stoppedActive() {
    return stoppedAs != null && stoppedAs.isActive();
  }

  /**
   * Returns how long the learner has been present, up to the stop of the clocks; 0 before it
   * starts.
   */
  long presentNs() {
    return begun ? Math.min(clock.nanoTime(), stoppedNs) - begunNs : 0;
  }

  double presentSeconds() {
    return presentNs() / NS_PER_SECOND;
  }
}
