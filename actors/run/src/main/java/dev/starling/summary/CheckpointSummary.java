package dev.starling.summary;

import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;

/**
 * The cost of a run's checkpoints.
 *
 * @param saved checkpoints taken
 * @param bytes mean size of a checkpoint
 * @param laneMicros mean time that a lane spends on a checkpoint
 * @param skipped checkpoints skipped because the disk could not keep up
 * @param failed checkpoints that could not be written
 */
public record CheckpointSummary(
    long saved, Double bytes, Double laneMicros, long skipped, long failed) {
  private static final double NS_PER_MICRO = 1e3;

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
