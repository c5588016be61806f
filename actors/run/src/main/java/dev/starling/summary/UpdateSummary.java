package dev.starling.summary;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LearnerScore;
import dev.starling.run.RunDescription;

/**
 * Number and rate of updates.
 *
 * @param total updates of all learners
 * @param rate achieved updates per second and learner
 * @param configuredRate null with the natural (free-running) clock
 * @param lateMsP99 the 99th percentile of {@code lateMs}
 * @param lateMs lateness of updates; null with the natural clock and in virtual time
 * @param slowest the learner with the fewest updates while all were training; null if unknown
 * @param epochs passes over the training set by all learners together; null if unknown
 */
public record UpdateSummary(
    long total,
    Double rate,
    Double configuredRate,
    Double lateMsP99,
    LatenessMillis lateMs,
    LaggingLearner slowest,
    Double epochs) {

  public UpdateSummary {
    rate = Finite.orNull(rate);
    configuredRate = Finite.orNull(configuredRate);
    lateMsP99 = Finite.orNull(lateMsP99);
    epochs = Finite.orNull(epochs);
  }

  /** Returns a copy with the epochs that follow from those of one learner's update. */
  public UpdateSummary withEpochs(double perUpdate) {
    return new UpdateSummary(
        total, rate, configuredRate, lateMsP99, lateMs, slowest, total * perUpdate);
  }

  static UpdateSummary of(RunMeasurements measured) {
    RunDescription run = measured.run();
    CounterTotals totals = measured.totals();
    // The updates that a node made between its last report and its loss are not in the totals, but
    // may survive in the learners' own counts.
    long ofLearners = measured.validation().stream().mapToLong(LearnerScore::updates).sum();
    LatenessMillis lateness =
        measured.host().isRealTime() && run.clock().isPaced()
            ? LatenessMillis.of(measured.last().updateLateness())
            : null;
    return new UpdateSummary(
        Math.max(totals.get(LearnerCounter.UPDATES), ofLearners),
        measured.updateRate(),
        configuredUpdateRate(run),
        lateness == null ? null : (Double) lateness.p99(),
        lateness,
        LaggingLearner.of(measured.last().slowest()),
        null);
  }

  /**
   * Returns the mean rate of the paced clocks; null if they are not paced or their rates change.
   */
  static Double configuredUpdateRate(RunDescription run) {
    if (!run.clock().isPaced() || run.churn().changesSpeeds()) {
      return null;
    }
    double sum = 0;
    for (int learner = 0; learner < run.learners(); learner++) {
      sum += run.clock().speedOf(learner, run.learners());
    }
    return run.clock().updateRate() * sum / run.learners();
  }
}
