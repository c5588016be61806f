package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.starling.data.DataSet;
import dev.starling.model.Evaluator;
import dev.starling.model.ModelSpec;
import dev.starling.model.ScoreAccumulator;
import java.util.function.IntToDoubleFunction;

/**
 * The objective of a run with class or sample weights. Such a run gives up some of its unweighted
 * scores on purpose.
 *
 * @param loss the weighted mean loss of the saved model; null if it is not finite
 * @param lossOfConstant that of predicting the weighted class shares, or the weighted mean
 */
public record WeightedScore(Double loss, Double lossOfConstant) {
  public WeightedScore {
    loss = Finite.orNull(loss);
    lossOfConstant = Finite.orNull(lossOfConstant);
  }

  /**
   * Evaluates a model.
   *
   * @param areClassesBalanced whether a sample's weight is divided by the size of its class
   */
  public static WeightedScore of(
      ModelSpec kind, float[] theta, DataSet samples, boolean areClassesBalanced) {
    IntToDoubleFunction weights = areClassesBalanced ? balanced(samples) : samples::weight;
    ScoreAccumulator scores = Evaluator.score(kind, theta, samples, weights, false);
    return new WeightedScore(scores.evaluation().loss(), scores.lossOfConstant());
  }

  @JsonIgnore
  public boolean isBetterThanConstant() {
    return loss != null && lossOfConstant != null && loss < lossOfConstant;
  }

  private static IntToDoubleFunction balanced(DataSet samples) {
    double[] sizes = new double[Math.max(2, samples.classes())];
    for (int row = 0; row < samples.size(); row++) {
      sizes[(int) samples.target(row)]++;
    }
    return row -> samples.weight(row) / sizes[(int) samples.target(row)];
  }
}
