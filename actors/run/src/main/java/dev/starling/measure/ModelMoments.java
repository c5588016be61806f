package dev.starling.measure;

import dev.starling.check.Check;

/**
 * Mean and spread of a set of models, in a form that merges exactly over lanes and nodes. The merge
 * is the pairwise update of Chan, Golub and LeVeque (1979); unlike sums of squares, it does not
 * cancel when the models agree in most digits. Immutable by agreement: the array is not copied.
 *
 * @param models number of models in the set
 * @param mean the mean model; on a node, only a fixed sample of its parameters
 * @param variance variance over the models, summed over those parameters
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record ModelMoments(int models, double[] mean, double variance) {
  /** The empty set. */
  public static final ModelMoments NONE = new ModelMoments(0, new double[0], 0);

  public ModelMoments {
    Check.argument(models >= 0, "models must be at least 0, was %s", models);
  }

  /** Returns the moments of the union of two disjoint sets of models of the same run. */
  public ModelMoments plus(ModelMoments other) {
    if (models == 0 || other.models == 0) {
      return models == 0 ? other : this;
    }
    if (mean.length != other.mean.length) {
      throw new IllegalArgumentException(
          "cannot merge models of %d and %d parameters".formatted(mean.length, other.mean.length));
    }
    double otherShare = (double) other.models / (models + other.models);
    double[] merged = new double[mean.length];
    double betweenMeans = 0;
    for (int i = 0; i < merged.length; i++) {
      double difference = other.mean[i] - mean[i];
      merged[i] = mean[i] + otherShare * difference;
      betweenMeans += difference * difference;
    }
    return new ModelMoments(
        models + other.models,
        merged,
        (1 - otherShare) * (variance + otherShare * betweenMeans) + otherShare * other.variance);
  }

  /**
   * Returns the consensus distance: the root mean square, over models and parameters, of the
   * distance to the mean model. NaN without models or without parameters.
   */
  public double rms() {
    return Math.sqrt(variance / mean.length);
  }
}
