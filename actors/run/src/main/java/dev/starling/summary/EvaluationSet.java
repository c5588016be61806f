package dev.starling.summary;

import dev.starling.data.DataSet;
import dev.starling.data.Target;
import dev.starling.model.Evaluation;
import dev.starling.model.Evaluator;
import dev.starling.model.ModelSpec;
import dev.starling.model.ScoreAccumulator;
import java.util.List;

/**
 * A data set for evaluating models, with the metadata of its target. Converts a loss into the
 * target's unit, and provides the scores of trivial predictors. Immutable.
 */
public final class EvaluationSet {
  /** Class names for a classifier whose data have the numeric targets 0 and 1. */
  private static final List<String> BINARY = List.of("0", "1");

  /** ROC AUC and PR AUC need all predictions in memory, and are left out beyond this many. */
  private static final int MAX_RANKED_OUTPUTS = 10_000_000;

  private final DataSet samples;
  private final Target target;
  private final double variance;

  /**
   * Creates the set.
   *
   * @param samples kept, not copied
   * @param target the target of the data set that the samples come from
   */
  public EvaluationSet(DataSet samples, Target target) {
    this.samples = samples;
    this.target = target;
    variance = target.isNumber() ? varianceOf(samples) : Double.NaN;
  }

  public Target target() {
    return target;
  }

  /**
   * Returns the root mean squared error in the target's unit: deviation·√(2·loss).
   *
   * @param loss half the mean squared error of the standardised target
   * @return NaN if the training targets were constant, and so have no scale
   */
  public double rmse(double loss) {
    double deviation = target.scale().deviation();
    return deviation == 0 ? Double.NaN : deviation * Math.sqrt(2 * loss);
  }

  /**
   * Returns R² = 1 − 2·loss/variance: 1 is perfect, and always predicting the mean scores 0.
   *
   * @param loss see {@link #rmse}
   * @return NaN if all samples have the same target
   */
  public double r2(double loss) {
    return 1 - 2 * loss / variance;
  }

  /** Returns the class distribution; null if the targets are not class labels. */
  public ClassesSummary classes() {
    List<String> names = names();
    int[] counts = new int[names.size()];
    for (int row = 0; row < samples.size(); row++) {
      float label = samples.target(row);
      if (!(label >= 0 && label < counts.length && label == (int) label)) {
        return null;
      }
      counts[(int) label]++;
    }
    return ClassesSummary.of(names, counts);
  }

  /** Returns the number of samples, at least 1. */
  public int size() {
    return samples.size();
  }

  /**
   * Returns the loss of an uninformed model: ln K nats for a uniform prediction over K classes, or
   * half the variance for predicting the mean. NaN if all numeric targets are equal.
   */
  public double lossOfNothing() {
    return target.isNumber() ? variance / 2 : StrictMath.log(target.classes().size());
  }

  /** Builds a model from its parameters and evaluates it. */
  public ModelScore evaluate(ModelSpec kind, float[] theta) {
    ScoreAccumulator scores =
        Evaluator.score(kind, theta, samples, ScoreAccumulator.UNWEIGHTED, isRanked());
    return scoreOf(scores).with(scores.evaluation().metrics());
  }

  /**
   * Evaluates predictions that were made elsewhere.
   *
   * @param total the scores that came with them, which supply a user's metrics
   * @param targets those that came with the inputs, since a Dataset may draw them anew
   * @param outputs the predictions for all samples, row by row
   */
  public ModelScore evaluate(Evaluation total, float[] targets, float[] outputs) {
    boolean classifies = !Double.isNaN(total.accuracy());
    int rankedRows = classifies && isRanked() ? size() : 0;
    ScoreAccumulator scores = new ScoreAccumulator(outputs.length / size(), classifies, rankedRows);
    if (target.isCustom()) {
      scores.addLosses(outputs, size());
    } else {
      scores.add(outputs, row -> targets[row], 0, size(), ScoreAccumulator.UNWEIGHTED);
    }
    return scoreOf(scores).with(total.metrics());
  }

  private ModelScore scoreOf(ScoreAccumulator scores) {
    if (scores.classifies() && classes() != null) {
      return ModelScore.ofClasses(size(), names(), scores);
    }
    Evaluation mean = scores.evaluation();
    return !scores.classifies() && target.isNumber()
        ? new ModelScore(size(), mean.loss(), null, rmse(mean.loss()), r2(mean.loss()), null)
        : new ModelScore(size(), mean.loss(), mean.accuracy(), null, null, null);
  }

  boolean isRanked() {
    return (long) size() * names().size() <= MAX_RANKED_OUTPUTS;
  }

  List<String> names() {
    return target.isNumber() ? BINARY : target.classes();
  }

  /** Returns NaN for constant targets, whose rounding error would make R² arbitrary. */
  private static double varianceOf(DataSet samples) {
    double sum = 0;
    boolean same = true;
    for (int row = 0; row < samples.size(); row++) {
      sum += samples.target(row);
      same &= samples.target(row) == samples.target(0);
    }
    double mean = sum / samples.size();
    double squares = 0;
    for (int row = 0; row < samples.size(); row++) {
      double difference = samples.target(row) - mean;
      squares += difference * difference;
    }
    return same ? Double.NaN : squares / samples.size();
  }
}
