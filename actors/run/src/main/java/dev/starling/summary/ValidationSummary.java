package dev.starling.summary;

import dev.starling.learning.settings.Anneal;
import dev.starling.measure.LearnerScore;
import dev.starling.model.Criterion;
import java.util.Optional;

/**
 * The decisions of the validation loss. Updates are means per learner.
 *
 * <p>The text of the summary gives the end of an anneal as the stop reason {@code validation loss
 * plateau}.
 *
 * @param bestLearner the learner whose model was saved; null without {@code run.keep-best}
 * @param bestUpdates the updates in that model; 0 if it is the initial model
 * @param bestLoss the validation loss of that model, with the weights of the training loss; null
 *     under {@code monitor}
 * @param monitor the score of {@code run.monitor}; null if that is the loss
 * @param bestScore that validation score of the saved model
 * @param annealFrom the update at which a plateau started the anneal; null without a plateau
 * @param annealUntil the update at which that anneal was to end
 */
public record ValidationSummary(
    Integer bestLearner,
    Long bestUpdates,
    Double bestLoss,
    String monitor,
    Double bestScore,
    Long annealFrom,
    Long annealUntil) {

  /** Returns the summary of a run that has saved its initial model after all. */
  public ValidationSummary withInitialModel(double loss) {
    return bestUpdates == null
        ? this
        : new ValidationSummary(bestLearner, 0L, loss, monitor, bestScore, annealFrom, annealUntil);
  }

  /** Returns null if the validation loss has decided nothing. */
  static ValidationSummary of(RunMeasurements measured) {
    Optional<LearnerScore> saved = LearnerScore.bestValidated(measured.validation());
    Optional<Anneal> anneal = Optional.of(measured.last().anneal()).filter(Anneal::isPresent);
    if (saved.isEmpty() && anneal.isEmpty()) {
      return null;
    }
    Criterion monitor = measured.run().limits().monitor();
    boolean isLoss = monitor.equals(Criterion.LOSS);
    Double best = saved.map(score -> monitor.cost(score.best().loss())).orElse(null);
    return new ValidationSummary(
        saved.map(LearnerScore::learner).orElse(null),
        saved.map(score -> score.best().updates()).orElse(null),
        isLoss ? best : null,
        isLoss ? null : monitor.name(),
        isLoss ? null : best,
        anneal.map(Anneal::fromUpdates).orElse(null),
        anneal.map(Anneal::untilUpdates).orElse(null));
  }
}
