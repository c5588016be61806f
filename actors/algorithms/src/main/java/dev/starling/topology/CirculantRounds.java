package dev.starling.topology;

import java.util.Arrays;
import java.util.List;

/**
 * A periodic sequence of circulant mixing matrices. Stores nothing per learner.
 *
 * @param rounds the rounds of one period, at least one
 * @param isExact whether their product is the exact average
 */
record CirculantRounds(int size, List<Shifts> rounds, boolean isExact) implements MixingRounds {

  CirculantRounds {
    rounds = List.copyOf(rounds);
  }

  /** Returns a static schedule that repeats one round. */
  static CirculantRounds same(int size, Shifts shifts) {
    return new CirculantRounds(size, List.of(shifts), shifts.isMean());
  }

  @Override
  public int period() {
    return rounds.size();
  }

  private Shifts of(long round) {
    return rounds.get((int) (round % rounds.size()));
  }

  @Override
  public MixingRow row(int learner, long round) {
    return of(round).row(learner);
  }

  @Override
  public int[] readers(int learner, long round) {
    return of(round).readers(learner);
  }

  @Override
  public boolean isSymmetric() {
    return rounds.stream().allMatch(Shifts::isSymmetric);
  }

  @Override
  public boolean keepsMean() {
    return true;
  }

  /** Returns the read offsets of all rounds, concatenated; an offset may repeat. */
  int[] offsets() {
    return rounds.stream().flatMapToInt(shifts -> Arrays.stream(shifts.offsets())).toArray();
  }

  /**
   * Returns ‖W(last) · … · W(0) − J‖₂ for one period. Circulant matrices share their eigenvectors,
   * so this is the largest magnitude of a product of eigenvalues, excluding the consensus mode k =
   * 0.
   */
  double rho() {
    double[] cosines = new double[size];
    double[] sines = new double[size];
    for (int j = 0; j < size; j++) {
      cosines[j] = StrictMath.cos(2 * Math.PI * j / size);
      sines[j] = StrictMath.sin(2 * Math.PI * j / size);
    }
    double[] spectrum = new double[size];
    Arrays.fill(spectrum, 1);
    rounds.forEach(shifts -> shifts.multiplyInto(spectrum, cosines, sines));
    return Arrays.stream(spectrum, 1, size).max().orElse(0);
  }
}
