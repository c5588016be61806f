package dev.starling.algorithm.robust;

import java.util.stream.IntStream;

/**
 * Krum: selects the model with the smallest sum of squared distances to its m − f − 2 nearest
 * neighbours, among m models (including the local one) of which f may be Byzantine.
 *
 * <p>Krum needs 2·f + 3 models. With fewer, f is reduced; with fewer than three, the local model is
 * kept. Source: Blanchard et al., "Machine learning with adversaries".
 */
final class Krum extends WeighedMixing {
  private static final int FEWEST = 3;

  private final int byzantine;

  Krum(int byzantine) {
    this.byzantine = byzantine;
  }

  @Override
  double[] weigh(ModelDistances models, double[] graph) {
    double[] weights = new double[models.count()];
    double[] scores = scores(models);
    int best = 0;
    for (int model = 1; model < scores.length; model++) {
      best = scores[model] < scores[best] ? model : best;
    }
    weights[best] = 1;
    return weights;
  }

  /** Returns each model's Krum score; empty for fewer than three models. */
  double[] scores(ModelDistances models) {
    int count = models.count();
    if (count < FEWEST) {
      return new double[0];
    }
    int near = count - 2 - Math.min(byzantine, (count - FEWEST) / 2);
    return IntStream.range(0, count)
        .mapToDouble(model ->
            IntStream.range(0, count)
                .filter(other -> other != model)
                .mapToDouble(other -> models.squared(model, other))
                .sorted()
                .limit(near)
                .sum())
        .toArray();
  }
}
