package dev.starling.summary;

import dev.starling.data.DataSet;
import dev.starling.data.Target;
import dev.starling.model.Batch;
import dev.starling.model.ConfusionCounts;
import dev.starling.model.Evaluation;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.params.ParameterVector;
import java.util.List;

/**
 * The samples by which models are judged, with what their targets mean: what the loss of a model is
 * in the unit of the target, and what one has to beat who looks at no feature. Immutable.
 */
public final class EvaluationSet {
  /** Of a classifier whose data have numbers, 0 and 1, where others have names. */
  private static final List<String> BINARY = List.of("0", "1");

  private static final int BATCH_ROWS = 256;

  private final DataSet samples;
  private final Target target;
  private final double variance;

  /**
   * @param samples is kept, not copied
   * @param target of the data that they are a part of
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
   * Root of the mean squared error, in the unit of the target: deviation·√(2·loss).
   *
   * @param loss half the mean squared error, as models see targets
   * @return NaN where training knew but one value, whose size says nothing of an error
   */
  public double rmse(double loss) {
    double deviation = target.scale().deviation();
    return deviation == 0 ? Double.NaN : deviation * Math.sqrt(2 * loss);
  }

  /**
   * R²: 1 − 2·loss/variance. 1 is perfect, and 0 is what always answering the mean gets.
   *
   * @param loss as for {@link #rmse}
   * @return NaN where all samples have the same target
   */
  public double r2(double loss) {
    return 1 - 2 * loss / variance;
  }

  /** The classes of the samples; null where targets are numbers that are no classes. */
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

  /** Number of samples, at least 1. */
  public int size() {
    return samples.size();
  }

  /**
   * The loss of a model that has learnt nothing: ln K nats where it takes K classes for equally
   * likely, half the variance where it answers the mean; NaN where all samples have the same
   * target.
   */
  public double lossOfNothing() {
    return target.isNumber() ? variance / 2 : StrictMath.log(target.classes().size());
  }

  /** Judges a model of which nothing but its θ is at hand. */
  public ModelScore judge(ModelSpec kind, float[] theta) {
    try (Model model = kind.create(samples.features(), samples.classes(), BATCH_ROWS);
        ParameterVector values = ParameterVector.allocate(theta.length);
        Batch batch = Batch.allocate(BATCH_ROWS, samples.features())) {
      values.copyFrom(theta);
      return judge(model, values, batch);
    }
  }

  /**
   * Judges a model.
   *
   * @param batch is overwritten; the larger, the faster
   */
  public ModelScore judge(Model model, ParameterVector theta, Batch batch) {
    Evaluation score = Evaluator.evaluate(model, theta, samples, batch);
    if (model.classifies()) {
      return ModelScore.ofClasses(score, classesBy(model, theta, batch));
    }
    return target.isNumber()
        ? ModelScore.ofNumbers(score, rmse(score.loss()), r2(score.loss()))
        : ModelScore.ofClasses(score, null);
  }

  private ClassesSummary classesBy(Model model, ParameterVector theta, Batch batch) {
    ClassesSummary classes = classes();
    return classes == null
        ? null
        : classes.with(names(), ConfusionCounts.of(model, theta, samples, batch, names().size()));
  }

  private List<String> names() {
    return target.isNumber() ? BINARY : target.classes();
  }

  /** NaN where all are the same: what rounding leaves of it would make any R² of it. */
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
