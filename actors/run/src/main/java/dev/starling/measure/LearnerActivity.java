package dev.starling.measure;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;

/**
 * One learner's activity so far, the input of {@link LearnerDiagnosis}. Fractions are in [0, 1], or
 * NaN if unknown.
 *
 * @param learner the learner's id
 * @param seconds the learner's uptime
 * @param updates updates made in that time
 * @param expectedUpdates updates that its paced (rate-limited) clock scheduled in that time; NaN
 *     with a natural (free-running) clock
 * @param laneBusy utilization of its lane (worker thread); NaN if not meaningful
 * @param unsent fraction of its gossip ticks at which the previous push was still unsent
 * @param failed fraction of its pushes that the transport abandoned or that had no connected peer
 * @param lost fraction of the pushes to it that did not arrive complete
 * @param late fraction of its gossip ticks that ran after the next one was already due
 */
public record LearnerActivity(
    int learner,
    double seconds,
    long updates,
    double expectedUpdates,
    double laneBusy,
    double unsent,
    double failed,
    double lost,
    double late) {

  /**
   * Combines a learner's counters with the figures that only its host knows.
   *
   * @param counters the learner's counters over {@code seconds}
   * @param updateRate updates per second of a paced clock; NaN with a natural clock
   */
  public static LearnerActivity of(
      int learner,
      LearnerCounters counters,
      double seconds,
      double updateRate,
      double laneBusy,
      double lost) {
    double ticks = counters.get(LearnerCounter.GOSSIP_TICKS);
    long failed =
        counters.get(LearnerCounter.PUSHES_ABANDONED)
            + counters.get(LearnerCounter.PUSHES_NOT_CONNECTED);
    return new LearnerActivity(
        learner,
        seconds,
        counters.get(LearnerCounter.UPDATES),
        updateRate * seconds,
        laneBusy,
        counters.get(LearnerCounter.PUSHES_BUSY) / ticks,
        failed / (double) counters.get(LearnerCounter.PUSHES_ASKED),
        lost,
        counters.get(LearnerCounter.TICKS_BEHIND) / ticks);
  }
}
