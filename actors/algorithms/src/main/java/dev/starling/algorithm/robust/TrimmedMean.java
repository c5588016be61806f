package dev.starling.algorithm.robust;

import dev.starling.params.ParameterVector;
import java.util.BitSet;
import java.util.List;

/**
 * Coordinate-wise trimmed mean of all models, including the local one: drops the f = {@code
 * byzantine} largest and f smallest values of each parameter. If nothing would remain, the result
 * is the coordinate-wise median. Source: Yin et al., "Byzantine-robust distributed learning:
 * towards optimal statistical rates".
 */
record TrimmedMean(int byzantine) implements RobustRule {
  private static final int BLOCK = 1024;

  static TrimmedMean median() {
    return new TrimmedMean(Integer.MAX_VALUE);
  }

  @Override
  public BitSet mix(ParameterVector theta, List<ParameterVector> others, double[] weights) {
    int models = others.size() + 1;
    float[][] blocks = new float[models][BLOCK];
    float[] values = new float[models];
    for (int from = 0; from < theta.length(); from += BLOCK) {
      int count = Math.min(BLOCK, theta.length() - from);
      theta.copyTo(from, blocks[0], 0, count);
      for (int other = 1; other < models; other++) {
        others.get(other - 1).copyTo(from, blocks[other], 0, count);
      }
      for (int i = 0; i < count; i++) {
        for (int model = 0; model < models; model++) {
          insert(values, model, blocks[model][i]);
        }
        blocks[0][i] = trimmedMeanOf(values);
      }
      theta.copyFrom(from, blocks[0], 0, count);
    }
    // Any model may have contributed to some coordinates.
    BitSet used = new BitSet();
    used.set(0, others.size());
    return used;
  }

  /** Inserts {@code value} into the sorted prefix of length {@code count}. */
  private static void insert(float[] values, int count, float value) {
    int at = count;
    for (; at > 0 && values[at - 1] > value; at--) {
      values[at] = values[at - 1];
    }
    values[at] = value;
  }

  private float trimmedMeanOf(float[] sorted) {
    int dropped = Math.min(byzantine, (sorted.length - 1) / 2);
    double sum = 0;
    for (int i = dropped; i < sorted.length - dropped; i++) {
      sum += sorted[i];
    }
    return (float) (sum / (sorted.length - 2 * dropped));
  }
}
