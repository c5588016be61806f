package dev.starling.data.preprocessing;

import dev.starling.change.Change;
import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.ReadingVersion;
import dev.starling.data.Scale;
import dev.starling.data.SourceSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Standardizes data so that the default learning rates work: every feature is scaled to mean 0 and
 * a common standard deviation s, and a regression target to mean 0 and standard deviation 1. The
 * statistics are fitted on the training set only and applied to all three sets.
 *
 * <p>s = min(1/4, 1/√d) for d features. The variances then sum to at most 1, so the Hessian of a
 * linear model with an intercept has no eigenvalue above 1, however the features correlate (LeCun
 * et al., "Efficient BackProp", 1998, sections 4.3 and 5: learning rates from 2/λ on diverge). The
 * cap of 1/4 is our addition: with few features, the curvature in an MLP's hidden layer would still
 * be too high.
 *
 * <p>A feature that is constant in the training set carries no information and becomes 0
 * everywhere. Losses are in units of the scaled target: always predicting the mean gives ½.
 */
public final class Scaling {
  public static final String OPTION = "scale";
  private static final String STANDARD = "standard";
  private static final String ROBUST = "robust";
  private static final String NONE = "none";
  private static final double LARGEST_DEVIATION = 0.25;

  /** A deviation below this fraction of the mean's magnitude is float32 rounding noise. */
  private static final double ROUNDING = 1e-7;

  private final int features;
  private final double[] means;
  private final double[] factors;
  private final double targetMean;
  private final double targetFactor;

  private Scaling(DataSet train) {
    features = train.features();
    means = new double[features];
    factors = new double[features];
    double deviation = Math.min(LARGEST_DEVIATION, 1 / Math.sqrt(features));
    for (int feature = 0; feature < features; feature++) {
      Column column = Column.ofFeature(train, feature);
      means[feature] = column.mean();
      factors[feature] = column.isConstant() ? 0 : deviation / column.deviation();
    }
    Column targets = Column.ofTargets(train);
    boolean regression = train.classes() == 0;
    targetMean = regression ? targets.mean() : 0;
    targetFactor = regression && !targets.isConstant() ? 1 / targets.deviation() : 1;
  }

  /**
   * Scales {@code data} if {@code spec} has {@code scale=standard}, which is the default for
   * regression.
   */
  public static DataSplit apply(SourceSpec spec, DataSplit data) {
    return fit(spec, data.train()).map(scaling -> scaling.scaled(data)).orElse(data);
  }

  /**
   * Like {@link #apply}, for evaluation-only data: fits on the validation and test sets together.
   */
  public static DataSplit applyToEvaluationSets(SourceSpec spec, DataSplit data) {
    return fit(spec, together(data.validation(), data.test()))
        .map(scaling -> scaling.scaled(data))
        .orElse(data);
  }

  private static DataSet together(DataSet first, DataSet second) {
    int split = first.featureArray().length;
    float[] features = Arrays.copyOf(first.featureArray(), split + second.featureArray().length);
    System.arraycopy(second.featureArray(), 0, features, split, features.length - split);
    float[] targets = new float[first.size() + second.size()];
    for (int row = 0; row < targets.length; row++) {
      targets[row] = row < first.size() ? first.target(row) : second.target(row - first.size());
    }
    return new DataSet(first.name(), first.features(), first.classes(), features, targets);
  }

  private DataSplit scaled(DataSplit data) {
    List<Scale> scales = new ArrayList<>();
    for (int i = 0; i < features; i++) {
      scales.add(new Scale(means[i], factors[i] == 0 ? 0 : 1 / factors[i]));
    }
    return new DataSplit(
        scaled(data.train()),
        scaled(data.validation()),
        scaled(data.test()),
        data.schema().scaled(scales, new Scale(targetMean, 1 / targetFactor)),
        data.notes());
  }

  /** Fits a scaling on {@code reference}; returns empty if {@code spec} disables scaling. */
  static Optional<Scaling> fit(SourceSpec spec, DataSet reference) {
    return isEnabled(spec, reference.classes() == 0)
        ? Optional.of(new Scaling(reference))
        : Optional.empty();
  }

  /**
   * Returns whether {@code spec} asks for scaling, or {@code byDefault} if it has no such option.
   */
  public static boolean isEnabled(SourceSpec spec, boolean byDefault) {
    String wanted = spec.options().getOrDefault(OPTION, byDefault ? STANDARD : NONE);
    boolean mayBeRobust = spec.kind().equals("csv");
    if (!wanted.equals(STANDARD) && !wanted.equals(NONE) && !(mayBeRobust && isRobust(spec))) {
      throw new DataException(
          "data '%s': scale must be %sstandard or none, was '%s'"
              .formatted(spec.text(), mayBeRobust ? "robust, " : "", wanted));
    }
    return !wanted.equals(NONE);
  }

  /** Returns whether {@code spec} itself says {@code scale=standard}, even for sparse data. */
  public static boolean asksForCentring(SourceSpec spec) {
    return STANDARD.equals(spec.options().get(OPTION));
  }

  /** Returns whether a table gets {@link RobustScaling}, the default since reading version 3. */
  public static boolean isRobust(SourceSpec spec) {
    boolean byDefault = ReadingVersion.of(spec).has(Change.ROBUST_SCALING);
    return spec.options().getOrDefault(OPTION, byDefault ? ROBUST : STANDARD).equals(ROBUST);
  }

  /** Returns a scaled copy of {@code part}. */
  DataSet scaled(DataSet part) {
    float[] from = part.featureArray();
    float[] to = new float[from.length];
    float[] targets = new float[part.size()];
    for (int row = 0; row < targets.length; row++) {
      for (int feature = 0; feature < features; feature++) {
        int at = row * features + feature;
        to[at] = (float) ((from[at] - means[feature]) * factors[feature]);
      }
      targets[row] = (float) ((part.target(row) - targetMean) * targetFactor);
    }
    return new DataSet(part.name(), features, part.classes(), to, targets)
        .withWeights(part.weights());
  }

  /** Mean and standard deviation of one column. */
  private record Column(double mean, double deviation) {

    static Column ofFeature(DataSet data, int feature) {
      float[] array = data.featureArray();
      return of(data.size(), row -> array[row * data.features() + feature]);
    }

    static Column ofTargets(DataSet data) {
      return of(data.size(), data::target);
    }

    private static Column of(int rows, Cells cells) {
      double sum = 0;
      for (int row = 0; row < rows; row++) {
        sum += cells.value(row);
      }
      double mean = sum / rows;
      double squares = 0;
      for (int row = 0; row < rows; row++) {
        double difference = cells.value(row) - mean;
        squares += difference * difference;
      }
      return new Column(mean, Math.sqrt(squares / rows));
    }

    boolean isConstant() {
      return deviation <= ROUNDING * Math.abs(mean);
    }
  }

  private interface Cells {
    float value(int row);
  }
}
