package dev.starling.learning.message;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * One count per {@link LearnerCounter}, since the learner's creation. Counting does not allocate.
 * Written by the learner's thread; other threads read a {@link #snapshot()} taken on that thread.
 */
public final class LearnerCounters {
  /** Number of leading counters that are part of the saved learner state. */
  private static final int SAVED = LearnerCounter.MESSAGES_DROPPED.index() + 1;

  private final long[] counts = new long[LearnerCounter.COUNT];

  public LearnerCounters() {}

  public long get(LearnerCounter counter) {
    return counts[counter.index()];
  }

  public void increment(LearnerCounter counter) {
    counts[counter.index()]++;
  }

  public void add(LearnerCounter counter, long amount) {
    counts[counter.index()] += amount;
  }

  /** Counts the outcome of a push that the host was asked to send. */
  public void count(Offer outcome) {
    increment(
        switch (outcome) {
          case SENT -> LearnerCounter.PUSHES_SENT;
          case NOT_CONNECTED -> LearnerCounter.PUSHES_NOT_CONNECTED;
          case PEER_FULL -> LearnerCounter.PUSHES_BUSY;
          case ABANDONED -> LearnerCounter.PUSHES_ABANDONED;
        });
  }

  /** Returns the number of frames refused for any reason. */
  public long framesRefused() {
    return get(LearnerCounter.FRAMES_MISDIRECTED)
        + get(LearnerCounter.FRAMES_MALFORMED)
        + get(LearnerCounter.FRAMES_OUT_OF_ORDER)
        + get(LearnerCounter.FRAMES_INSANE)
        + get(LearnerCounter.FRAMES_IMPOSSIBLE)
        + get(LearnerCounter.FRAMES_OUTLIVED)
        + get(LearnerCounter.FRAMES_IN_QUARANTINE)
        + get(LearnerCounter.FRAMES_AFTER_STOP)
        + get(LearnerCounter.FRAMES_STALE);
  }

  /** Returns a copy that other threads may read. */
  public LearnerCounters snapshot() {
    LearnerCounters copy = new LearnerCounters();
    System.arraycopy(counts, 0, copy.counts, 0, counts.length);
    return copy;
  }

  /** Returns the sums of these counts and those of {@code other}. */
  public LearnerCounters plus(LearnerCounters other) {
    LearnerCounters sum = snapshot();
    other.addTo(sum.counts);
    return sum;
  }

  /** Returns the counts added since {@code earlier}. */
  public LearnerCounters minus(LearnerCounters earlier) {
    LearnerCounters rest = snapshot();
    for (int i = 0; i < counts.length; i++) {
      rest.counts[i] -= earlier.counts[i];
    }
    return rest;
  }

  /** Adds each count to {@code totals} at its {@link Counter#index()}. */
  public void addTo(long[] totals) {
    for (int i = 0; i < counts.length; i++) {
      totals[i] += counts[i];
    }
  }

  public void save(StateWriter out) {
    for (int i = 0; i < SAVED; i++) {
      out.putLong(counts[i]);
    }
  }

  public void restore(StateReader in) {
    for (int i = 0; i < SAVED; i++) {
      counts[i] = in.getLong();
    }
  }
}
