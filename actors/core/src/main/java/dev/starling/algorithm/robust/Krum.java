package dev.starling.algorithm.robust;

import java.util.stream.IntStream;

/**
 * Takes the one model that lies nearest to others: the least sum of squared distances to the m − f
 * − 2 next to it, of m models in all, the own one too, of which f lie.
 *
 * <p>That takes 2·f + 3 models. With fewer, fewer are held to be wrong, and below three the own one
 * stays. Source: Blanchard et al., "Machine learning with adversaries".
 */
final class Krum extends WeighedMixing {
  private static final int FEWEST = 3;

  private final int liars;

  Krum(int liars) {
    this.liars = liars;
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

  /** One for each model; none where there are too few. */
  double[] scores(ModelDistances models) {
    int count = models.count();
    if (count < FEWEST) {
      return new double[0];
    }
    int near = count - 2 - Math.min(liars, (count - FEWEST) / 2);
    return IntStream.range(0, count)
        .mapToDouble(
            model ->
                IntStream.range(0, count)
                    .filter(other -> other != model)
                    .mapToDouble(other -> models.squared(model, other))
                    .sorted()
                    .limit(near)
                    .sum())
        .toArray();
  }
}
