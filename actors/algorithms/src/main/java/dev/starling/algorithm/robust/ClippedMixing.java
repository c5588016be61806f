package dev.starling.algorithm.robust;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Self-centred clipping: a neighbour moves the local model by at most its weight times τ.
 *
 * <pre>  x_i ← x_i + Σ_j w_ij·(x_j − x_i)·min(1, τ / ‖x_j − x_i‖)</pre>
 *
 * <p>The clipping radius τ is the largest distance left after dropping the f = {@code byzantine}
 * largest, so f = 0 is plain mixing. Source: He, Karimireddy and Jaggi, "Byzantine-robust
 * decentralized learning via ClippedGossip".
 */
final class ClippedMixing extends WeighedMixing {
  private final int byzantine;

  ClippedMixing(int byzantine) {
    this.byzantine = byzantine;
  }

  @Override
  double[] weigh(ModelDistances models, double[] graph) {
    double[] distances =
        IntStream.range(1, models.count())
            .mapToDouble(other -> Math.sqrt(models.squared(0, other)))
            .toArray();
    double[] sorted = distances.clone();
    Arrays.sort(sorted);
    double limit = sorted.length == 0 ? 0 : sorted[Math.max(0, sorted.length - 1 - byzantine)];
    double[] weights = new double[models.count()];
    weights[0] = 1;
    for (int other = 0; other < distances.length; other++) {
      double kept = distances[other] <= limit ? 1 : limit / distances[other];
      weights[other + 1] = graph[other] * kept;
      weights[0] -= weights[other + 1];
    }
    return weights;
  }
}
