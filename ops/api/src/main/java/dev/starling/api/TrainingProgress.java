package dev.starling.api;

import dev.starling.metrics.MetricsRow;
import java.util.OptionalDouble;

/**
 * How a training stands.
 *
 * @param seconds since the learners began
 * @param updates that the slowest learner has made
 * @param worstAccuracy share of the validation samples that the worst learner has right, from 0 to
 *     1; empty for numbers, and before it was looked at first
 * @param worstLoss mean loss of the worst learner on them; empty before it was looked at first
 */
public record TrainingProgress(
    double seconds, long updates, OptionalDouble worstAccuracy, OptionalDouble worstLoss) {
  static TrainingProgress of(MetricsRow row) {
    return new TrainingProgress(
        row.seconds(),
        row.updates().min(),
        row.accuracy() == null ? OptionalDouble.empty() : OptionalDouble.of(row.accuracy().min()),
        row.loss() == null ? OptionalDouble.empty() : OptionalDouble.of(row.loss().max()));
  }
}
