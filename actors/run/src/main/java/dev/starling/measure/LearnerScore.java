package dev.starling.measure;

import dev.starling.model.Evaluation;
import dev.starling.model.MetricValue;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The evaluation of one learner's model on the validation or test set.
 *
 * @param updates updates made before the evaluation
 * @param loss mean loss
 * @param accuracy share of the samples classified correctly; NaN for regression
 * @param quarantined whether the learner has diverged, in its parameters or its predictions, which
 *     makes the scores meaningless
 * @param passDelay by how many updates its parameters had moved on when a gradient came, in the
 *     mean; NaN where it holds a whole model
 * @param best the learner's best model so far; absent without {@code run.keep-best}
 * @param metrics those of the user's model and algorithm
 */
public record LearnerScore(
    int learner,
    long updates,
    double loss,
    double accuracy,
    boolean quarantined,
    double passDelay,
    ValidationPoint best,
    List<MetricValue> metrics) {

  public LearnerScore {
    metrics = List.copyOf(metrics);
  }

  /** Creates the score of an evaluation. */
  public LearnerScore(
      int learner,
      long updates,
      Evaluation evaluation,
      boolean quarantined,
      double passDelay,
      ValidationPoint best) {
    this(
        learner,
        updates,
        evaluation.loss(),
        evaluation.accuracy(),
        quarantined,
        passDelay,
        best,
        evaluation.metrics());
  }

  /** Returns the loss, the accuracy or a metric; NaN if there is none of that name. */
  public double score(String name) {
    return MetricValue.find(name, loss, accuracy, metrics);
  }

  /** Returns the learner with the best validated model; empty without {@code run.keep-best}. */
  public static Optional<LearnerScore> bestValidated(List<LearnerScore> scores) {
    return scores.stream()
        .filter(score -> !score.quarantined && score.best.isPresent())
        .min(Comparator.comparingDouble(score -> score.best.loss()));
  }

  /** Returns the scores, with each learner marked as diverged that is so on another set of rows. */
  public static List<LearnerScore> withDivergenceOf(
      List<LearnerScore> others, List<LearnerScore> scores) {
    BitSet diverged = new BitSet();
    others.stream().filter(LearnerScore::quarantined).forEach(each -> diverged.set(each.learner));
    return scores.stream()
        .map(each ->
            diverged.get(each.learner)
                ? new LearnerScore(
                    each.learner,
                    each.updates,
                    each.loss,
                    each.accuracy,
                    true,
                    each.passDelay,
                    each.best,
                    each.metrics)
                : each)
        .toList();
  }

  /** Creates the score of a learner that keeps no best model. */
  public LearnerScore(
      int learner,
      long updates,
      double loss,
      double accuracy,
      boolean quarantined,
      double passDelay) {
    this(learner, updates, loss, accuracy, quarantined, passDelay, ValidationPoint.NONE, List.of());
  }

  /** Creates the score of a learner that holds a whole model. */
  public LearnerScore(
      int learner, long updates, double loss, double accuracy, boolean quarantined) {
    this(learner, updates, loss, accuracy, quarantined, Double.NaN);
  }
}
