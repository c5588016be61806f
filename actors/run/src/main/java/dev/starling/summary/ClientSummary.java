package dev.starling.summary;

import dev.starling.baseline.ClientScore;
import dev.starling.model.Evaluation;

/**
 * The scores of one client on its own test samples, with and without collaboration. A group of
 * scores is null if the client has no test samples, or the model does not exist.
 *
 * @param learner the id of the client's learner
 * @param collaborative the final model of the client's learner
 * @param localOnly the local-only baseline: the same learner without communication
 * @param centralised the centralised baseline
 */
public record ClientSummary(
    String name,
    int learner,
    int trainSamples,
    int testSamples,
    Scores collaborative,
    Scores localOnly,
    Scores centralised) {

  /**
   * The scores of one model; null where undefined.
   *
   * @param rocAuc only for two classes
   * @param rmse only for regression, in the target's unit
   */
  public record Scores(Double loss, Double accuracy, Double rocAuc, Double rmse) {

    public Scores {
      loss = Finite.orNull(loss);
      accuracy = Finite.orNull(accuracy);
      rocAuc = Finite.orNull(rocAuc);
      rmse = Finite.orNull(rmse);
    }

    /** Converts {@code score}; returns null if no sample was evaluated. */
    public static Scores of(ClientScore score, EvaluationSet all) {
      Evaluation test = score.test();
      return test.samples() == 0
          ? null
          : new Scores(
              test.loss(),
              test.accuracy(),
              score.rocAuc(),
              Double.isNaN(test.accuracy()) ? all.rmse(test.loss()) : Double.NaN);
    }
  }
}
