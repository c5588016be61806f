package dev.starling.data.preprocessing;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.Scale;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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

  private Scaling(DataSet... fitted) {
    features = fitted[0].features();
    means = new double[features];
    factors = new double[features];
    double deviation = Math.min(LARGEST_DEVIATION, 1 / Math.sqrt(features));
    for (int feature = 0; feature < features; feature++) {
      int index = feature;
      Scale column = measure(fitted, (set, row) -> set.feature(row, index));
      means[feature] = column.mean();
      factors[feature] = column.deviation() == 0 ? 0 : deviation / column.deviation();
    }
    Scale targets = fitted[0].classes() == 0 ? measure(fitted, DataSet::target) : Scale.NONE;
    targetMean = targets.mean();
    targetFactor = targets.deviation() == 0 ? 1 : 1 / targets.deviation();
  }

  /**
   * Scales {@code data} if {@code spec} has {@code scale=standard}, which is the default for
   * regression.
   */
  public static DataSplit apply(SourceSpec spec, DataSplit data) {
    return isEnabled(spec, data.train().classes() == 0)
        ? new Scaling(data.train()).scaled(data)
        : data;
  }

  /**
   * Like {@link #apply}, for evaluation-only data: fits on the validation and test sets together.
   */
  public static DataSplit applyToEvaluationSets(SourceSpec spec, DataSplit data) {
    return isEnabled(spec, data.test().classes() == 0)
        ? new Scaling(data.validation(), data.test()).scaled(data)
        : data;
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

  /**
   * Returns whether {@code spec} asks for scaling, or {@code byDefault} if it has no such option.
   */
  public static boolean isEnabled(SourceSpec spec, boolean byDefault) {
    String wanted = spec.option(OPTION, byDefault ? STANDARD : NONE);
    boolean mayBeRobust = spec.kind() == SourceKind.TABLE;
    if (!wanted.equals(STANDARD) && !wanted.equals(NONE) && !(mayBeRobust && isRobust(spec))) {
      throw spec.refused(
          "scale must be %sstandard or none, was '%s'"
              .formatted(mayBeRobust ? "robust, " : "", wanted));
    }
    return !wanted.equals(NONE);
  }

  /** Returns whether {@code spec} itself says {@code scale=standard}, even for sparse data. */
  public static boolean asksForCentring(SourceSpec spec) {
    return STANDARD.equals(spec.option(OPTION));
  }

  /** Returns whether a table gets {@link RobustScaling}, the default since reading version 3. */
  public static boolean isRobust(SourceSpec spec) {
    boolean byDefault = ReadingVersion.of(spec).has(ReadingRule.ROBUST_SCALING);
    return spec.option(OPTION, byDefault ? ROBUST : STANDARD).equals(ROBUST);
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

  /**
   * Takes two passes, because stored runs depend on a rounding that {@link Moments} does not have.
   */
  private static Scale measure(DataSet[] sets, Cells cells) {
    double mean = mean(sets, cells);
    double deviation =
        Math.sqrt(
            mean(
                sets,
                (set, row) -> (cells.value(set, row) - mean) * (cells.value(set, row) - mean)));
    return new Scale(mean, deviation <= ROUNDING * Math.abs(mean) ? 0 : deviation);
  }

  private static double mean(DataSet[] sets, Cells cells) {
    double sum = 0;
    for (DataSet set : sets) {
      for (int row = 0; row < set.size(); row++) {
        sum += cells.value(set, row);
      }
    }
    return sum / Arrays.stream(sets).mapToInt(DataSet::size).sum();
  }

  private interface Cells {
    double value(DataSet set, int row);
  }
}
