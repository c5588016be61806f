package dev.starling.api;

import dev.starling.metrics.MetricsRow;
import java.util.OptionalDouble;

/**
 * A snapshot of a training's progress.
 *
 * @param seconds time since the learners started
 * @param updates update count of the slowest learner
 * @param worstAccuracy lowest validation accuracy of any learner, from 0 to 1; empty for regression
 *     and before the first evaluation
 * @param worstLoss highest mean validation loss of any learner; empty before the first evaluation
 */
public record TrainingProgress(
    double seconds, long updates, OptionalDouble worstAccuracy, OptionalDouble worstLoss) {
  static TrainingProgress of(MetricsRow row) {
    return new TrainingProgress(
        row.seconds(),
        row.updatesMin(),
        row.accuracy() == null ? OptionalDouble.empty() : OptionalDouble.of(row.accuracy().min()),
        row.loss() == null ? OptionalDouble.empty() : OptionalDouble.of(row.loss().max()));
  }
}
