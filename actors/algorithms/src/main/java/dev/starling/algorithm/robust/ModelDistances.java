package dev.starling.algorithm.robust;

import dev.starling.params.ParameterVector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Pairwise squared distances between models, computed lazily and cached. Used by one thread. */
final class ModelDistances {
  private static final int BLOCK = 4096;

  private final List<ParameterVector> models = new ArrayList<>();
  private final double[][] squared;
  private final float[] left = new float[BLOCK];
  private final float[] right = new float[BLOCK];

  /** Indexes {@code own} as 0 and {@code others} from 1. */
  ModelDistances(ParameterVector own, List<ParameterVector> others) {
    models.add(own);
    models.addAll(others);
    squared = new double[models.size()][models.size()];
    for (double[] row : squared) {
      Arrays.fill(row, Double.NaN);
    }
  }

  int count() {
    return models.size();
  }

  /** Returns ‖x_a − x_b‖². */
  double squared(int a, int b) {
    if (Double.isNaN(squared[a][b])) {
      squared[a][b] = a == b ? 0 : between(models.get(a), models.get(b));
      squared[b][a] = squared[a][b];
    }
    return squared[a][b];
  }

  private double between(ParameterVector a, ParameterVector b) {
    double sum = 0;
    for (int from = 0; from < a.length(); from += BLOCK) {
      int count = Math.min(BLOCK, a.length() - from);
      a.copyTo(from, left, 0, count);
      b.copyTo(from, right, 0, count);
      for (int i = 0; i < count; i++) {
        double difference = (double) left[i] - right[i];
        sum += difference * difference;
      }
    }
    return sum;
  }
}
