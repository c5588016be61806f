package dev.starling.sim.staleness;

import dev.starling.random.RandomStream;

/**
 * Samples an index with probability proportional to its weight, in O(1), by the alias method
 * (Walker 1977, with Vose's table construction of 1991). Equal weights need no table. Immutable.
 */
final class WeightedDraw {
  private final int slots;
  private final double total;

  /** Null if all weights are equal. */
  private final double[] keep;

  private final int[] alias;

  /**
   * Creates a sampler of the indices 0 to {@code weights.length} − 1; unequal weights must be above
   * 0.
   */
  WeightedDraw(double[] weights) {
    slots = weights.length;
    double sum = 0;
    boolean equal = true;
    for (double weight : weights) {
      sum += weight;
      equal &= weight == weights[0];
    }
    total = sum;
    keep = equal ? null : new double[slots];
    alias = equal ? null : new int[slots];
    if (!equal) {
      fill(weights);
    }
  }

  double total() {
    return total;
  }

  int next(RandomStream random) {
    int slot = random.nextInt(slots);
    return keep == null || random.nextDouble() < keep[slot] ? slot : alias[slot];
  }

  /** Builds the alias table by topping up each below-average slot from an above-average one. */
  private void fill(double[] weights) {
    int[] pending = new int[slots];
    int small = 0;
    int large = slots;
    for (int slot = 0; slot < slots; slot++) {
      keep[slot] = weights[slot] * slots / total;
      alias[slot] = slot;
      if (keep[slot] < 1) {
        pending[small++] = slot;
      } else {
        pending[--large] = slot;
      }
    }
    while (small > 0 && large < slots) {
      int poor = pending[--small];
      int rich = pending[large];
      alias[poor] = rich;
      keep[rich] -= 1 - keep[poor];
      if (keep[rich] < 1) {
        large++;
        pending[small++] = rich;
      }
    }
    // Rounding leaves some slots slightly below or above 1.
    while (small > 0) {
      keep[pending[--small]] = 1;
    }
    while (large < slots) {
      keep[pending[large++]] = 1;
    }
  }
}
