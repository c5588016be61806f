package dev.starling.ops.results;

import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.precise;

import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.RunDescription;
import dev.starling.summary.Problem;
import java.util.List;
import java.util.Optional;

/**
 * Diagnoses a model that grew worse while stragglers completed a fixed number of updates. Finished
 * learners only mix, so on non-IID partitions the model then forgets their data.
 *
 * <p>The slowest learner must have had more than half of its updates left. The last two evaluations
 * must show a validation loss more than a tenth higher than just before or just after the first
 * learner finished.
 */
final class StragglerDiagnosis {
  /** A straggler has made less than this share of its updates when the first learner finishes. */
  private static final double MAX_PROGRESS = 0.5;

  /** The factor by which the validation loss must have risen since then. */
  private static final double RISEN_LOSS_FACTOR = 1.1;

  private StragglerDiagnosis() {}

  /**
   * @param scored the rows with a validation loss, in order, of a run that gossips on non-IID data
   * @param isPrivate whether the run uses DP-SGD, which always limits each learner's updates
   */
  static Optional<Problem> of(
      List<MetricsRow> scored, RunDescription.Limits limits, boolean isPrivate) {
    long limit = limits.updates();
    if (scored.size() < 2 || limit == 0 || limits.areUpdatesShared()) {
      return Optional.empty();
    }
    MetricsRow last = scored.getLast();
    // The last row may score more samples than the others, so a rise in it alone proves nothing.
    double endLoss = Math.min(last.loss().median(), scored.get(scored.size() - 2).loss().median());
    int finishedAt =
        (int)
            scored.stream().takeWhile(row -> row.count(MetricsColumn.UPDATES_MAX) < limit).count();
    if (finishedAt == scored.size()) {
      return Optional.empty();
    }
    MetricsRow firstFinished = scored.get(finishedAt);
    // A few steps alone do the harm, so the loss may have risen by the first evaluation after them.
    double startLoss =
        Math.min(
            firstFinished.loss().median(), scored.get(Math.max(0, finishedAt - 1)).loss().median());
    if (firstFinished.updatesMin() >= MAX_PROGRESS * limit
        || endLoss - startLoss <= (RISEN_LOSS_FACTOR - 1) * Math.abs(startLoss)) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            "the validation loss rose from %s to %s after the first learner had finished"
                .formatted(precise(startLoss), precise(endLoss)),
            "slow learners trained on alone and pulled the model toward their data; the slowest had made only %s of %s updates by then"
                .formatted(
                    count(firstFinished.updatesMin()),
                    count(firstFinished.count(MetricsColumn.UPDATES_MAX))),
            isPrivate
                ? "an --update-rate that the slowest machine can sustain"
                : "--seconds as the only limit, so that all learners stop together"));
  }
}
