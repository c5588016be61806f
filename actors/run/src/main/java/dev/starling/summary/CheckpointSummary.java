package dev.starling.summary;

import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;

/**
 * What the checkpoints of a run cost. Immutable.
 *
 * @param saved how many were taken
 * @param bytes of one, on average
 * @param laneMicros time that a lane takes for one, on average
 * @param skipped how many were due and not taken, because the disk did not follow
 * @param failed how many the disk refused
 */
public record CheckpointSummary(
    long saved, Double bytes, Double laneMicros, long skipped, long failed) {
  private static final double NS_PER_MICRO = 1e3;

  /** Drops what is not finite. */
  public CheckpointSummary {
    bytes = Finite.orNull(bytes);
    laneMicros = Finite.orNull(laneMicros);
  }

  static CheckpointSummary of(RunMeasurements measured) {
    CounterTotals totals = measured.totals();
    long taken = totals.get(LaneCounter.CHECKPOINTS);
    return new CheckpointSummary(
        taken,
        totals.get(LaneCounter.CHECKPOINT_BYTES) / (double) taken,
        totals.get(LaneCounter.CHECKPOINT_NS) / NS_PER_MICRO / taken,
        totals.get(LaneCounter.CHECKPOINTS_SKIPPED),
        totals.get(LaneCounter.CHECKPOINTS_FAILED));
  }
}
