package dev.starling.algorithm.compress;

import java.util.Arrays;
import org.apache.commons.math3.util.KthSelector;

/**
 * Top-k sparsification: sends the k values of largest magnitude with their indices, 8·k bytes.
 * ‖C(x) − x‖² ≤ (1 − k/d)·‖x‖². Source: Stich, Cordonnier and Jaggi, "Sparsified SGD with memory".
 *
 * @param share k/d
 */
record TopK(double share) implements Compressor {

  @Override
  public int words(int values) {
    return 2 * RandomK.count(share, values);
  }

  @Override
  public double boldness() {
    return Math.min(1, 4 * share);
  }

  @Override
  public void pack(float[] values, int draw, int[] words, int at) {
    int count = RandomK.count(share, values.length);
    float least = leastOfLargest(values, count);
    int next = at;
    // Values above the threshold go first, because not all ties may fit.
    for (int i = 0; i < values.length; i++) {
      next = Math.abs(values[i]) > least ? put(i, values[i], words, next) : next;
    }
    for (int i = 0; i < values.length && next < at + 2 * count; i++) {
      next = Math.abs(values[i]) == least ? put(i, values[i], words, next) : next;
    }
  }

  @Override
  public void unpack(int[] words, int at, int draw, float[] values) {
    for (int next = at; next < at + words(values.length); next += 2) {
      if (words[next] >= 0 && words[next] < values.length) {
        values[words[next]] += Float.intBitsToFloat(words[next + 1]);
      }
    }
  }

  private static int put(int place, float value, int[] words, int at) {
    words[at] = place;
    words[at + 1] = Float.floatToRawIntBits(value);
    return at + 2;
  }

  /** Returns the {@code count}-th largest magnitude, by quickselect. */
  private static float leastOfLargest(float[] values, int count) {
    double[] sizes = new double[values.length];
    Arrays.setAll(sizes, i -> Math.abs(values[i]));
    return (float) new KthSelector().select(sizes, null, sizes.length - count);
  }
}
