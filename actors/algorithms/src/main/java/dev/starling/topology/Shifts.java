package dev.starling.topology;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * One circulant mixing matrix: learner i reads i + offset, modulo n, with that offset's weight, and
 * keeps the remaining weight. The matrix is doubly stochastic. Immutable.
 */
final class Shifts {
  private final int size;
  private final int[] offsets;
  private final double[] weights;

  private Shifts(int size, Map<Integer, Double> weightOf) {
    this.size = size;
    offsets = weightOf.keySet().stream().mapToInt(Integer::intValue).toArray();
    weights = weightOf.values().stream().mapToDouble(Double::doubleValue).toArray();
  }

  /** Gives the learner itself and each of the d distinct non-zero offsets the weight 1/(d + 1). */
  static Shifts equal(int size, int... offsets) {
    int[] distinct =
        Arrays.stream(offsets)
            .map(o -> Math.floorMod(o, size))
            .filter(o -> o > 0)
            .distinct()
            .toArray();
    return weighted(size, 1.0 / (distinct.length + 1), distinct);
  }

  /** Gives each offset {@code weight}; the weights of a repeated offset add up. */
  static Shifts weighted(int size, double weight, int... offsets) {
    Map<Integer, Double> weightOf = new TreeMap<>();
    for (int offset : offsets) {
      weightOf.merge(Math.floorMod(offset, size), weight, Double::sum);
    }
    return new Shifts(size, weightOf);
  }

  int[] offsets() {
    return offsets.clone();
  }

  MixingRow row(int learner) {
    int[] neighbours = new int[offsets.length];
    Arrays.setAll(neighbours, index -> wrapped((long) learner + offsets[index]));
    return new MixingRow(neighbours, weights);
  }

  int[] readers(int learner) {
    int[] readers = new int[offsets.length];
    Arrays.setAll(readers, index -> wrapped((long) learner + size - offsets[index]));
    return readers;
  }

  private int wrapped(long learner) {
    return (int) (learner % size);
  }

  /** Returns whether the matrix is symmetric: offsets o and n − o have equal weights. */
  boolean isSymmetric() {
    for (int index = 0; index < offsets.length; index++) {
      int mirrored = Arrays.binarySearch(offsets, size - offsets[index]);
      if (mirrored < 0 || weights[mirrored] != weights[index]) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether one round gives the exact average, that is, every weight is 1/n. */
  boolean isMean() {
    return offsets.length == size - 1
        && Arrays.stream(weights).allMatch(weight -> Math.abs(weight * size - 1) < 1e-9);
  }

  /**
   * Multiplies {@code spectrum[k]} by the magnitude of this matrix's k-th eigenvalue, w_ii + Σ w_o
   * · e^(2πi·k·o/n).
   *
   * @param cosines cos(2πj/n) for every j below n
   */
  void multiplyInto(double[] spectrum, double[] cosines, double[] sines) {
    double own = row(0).own();
    for (int k = 0; k < spectrum.length; k++) {
      double real = own;
      double imaginary = 0;
      for (int index = 0; index < offsets.length; index++) {
        int angle = wrapped((long) k * offsets[index]);
        real += weights[index] * cosines[angle];
        imaginary += weights[index] * sines[angle];
      }
      spectrum[k] *= Math.sqrt(real * real + imaginary * imaginary);
    }
  }
}
