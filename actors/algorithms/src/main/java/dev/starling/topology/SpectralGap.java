package dev.starling.topology;

import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;

/**
 * How fast a graph mixes: ρ = ‖W − J‖₂, where W is the product of the matrices of one period and J
 * averages over all learners (all entries 1/n). One period of x ← W·x shrinks the learners'
 * distance from their mean to at most ρ times its previous value; the spectral gap is 1 − ρ.
 * Complete graph: ρ = 0. Ring of n ≥ 4: ρ = (1 + 2·cos(2π/n))/3, which is 0.805 at n = 8 and 0.9987
 * at n = 100.
 *
 * <p>For circulant graphs ρ has a closed form. Otherwise ρ² is the largest eigenvalue of BᵀB with B
 * = W − J, found by power iteration: each iteration costs two products with W, and the number of
 * iterations grows as 1/(1 − ρ).
 */
public final class SpectralGap {
  /** Budget in scalar multiplications; a few seconds of work. */
  private static final long MOST_WORK = 3_000_000_000L;

  /** Enough iterations for five digits of an eigenvalue, however close the next one is. */
  private static final long MOST_TURNS = 20_000;

  /** Convergence tolerance on ‖BᵀBv − ρ²v‖, which also bounds the error of ρ². */
  private static final double RESIDUAL = 1e-8;

  private static final int MAX_DRAWN_ROUNDS = 1_000;
  private static final int MIN_DRAWN_ROUNDS = 20;

  /** Budget of {@link #rhoPerRound}, in learners × rounds. */
  private static final int DRAWN_WORK = 20_000_000;

  private final List<MixingMatrix> matrices = new ArrayList<>();
  private final int size;

  private SpectralGap(MixingRounds rounds) {
    size = rounds.size();
    for (int round = 0; round < rounds.period(); round++) {
      matrices.add(MixingMatrix.of(rounds, round));
    }
  }

  /**
   * Returns ρ for one period, with an error below 10⁻⁶ if ρ is above 0.1.
   *
   * @return empty if each round is sampled anew, or if the iteration did not converge within its
   *     budget
   */
  public static OptionalDouble rho(MixingRounds rounds) {
    if (rounds.isExact()) {
      return OptionalDouble.of(0);
    }
    if (rounds instanceof CirculantRounds circulant) {
      return OptionalDouble.of(circulant.rho());
    }
    return rounds.period() == 0 ? OptionalDouble.empty() : iterated(rounds);
  }

  /**
   * Estimates the consensus rate of a random graph sequence by simulation, because it has no
   * periodic product to analyse. Returns the geometric mean, over the first rounds, of the factor
   * by which one round shrinks the consensus distance ‖x − mean(x)‖, for a random initial x.
   */
  static double rhoPerRound(MixingRounds rounds) {
    double[] x = start("drawn-rate", rounds.size());
    int count = Math.max(MIN_DRAWN_ROUNDS, Math.min(MAX_DRAWN_ROUNDS, DRAWN_WORK / x.length));
    double sumOfLogs = 0;
    for (int round = 0; round < count; round++) {
      x = MixingMatrix.of(rounds, round).times(x);
      subtractMean(x);
      sumOfLogs += StrictMath.log(normalize(x));
    }
    return StrictMath.exp(sumOfLogs / count);
  }

  /**
   * Returns λ_min, the smallest eigenvalue of a static, symmetric W, to about 10⁻⁵. Computed as 1
   * minus the largest eigenvalue of I − W, by power iteration.
   */
  public static double lowest(MixingRounds rounds) {
    MixingMatrix matrix = MixingMatrix.of(rounds, 0);
    double[] v = start("spectral-gap", rounds.size());
    long turns = Math.min(MOST_TURNS, MOST_WORK / matrix.entries());
    double largest = 0;
    for (long turn = 0; turn < turns; turn++) {
      double[] image = matrix.times(v);
      for (int i = 0; i < v.length; i++) {
        image[i] = v[i] - image[i];
      }
      largest = dot(v, image);
      if (normalize(image) == 0) {
        return 1;
      }
      v = image;
    }
    return 1 - largest;
  }

  /** Computes {@link #rho} by power iteration, even if there is a closed form. */
  static OptionalDouble iterated(MixingRounds rounds) {
    return new SpectralGap(rounds).iterate();
  }

  private OptionalDouble iterate() {
    long turns = MOST_WORK / (2 * matrices.stream().mapToLong(MixingMatrix::entries).sum());
    double[] v = start("spectral-gap", size);
    for (long turn = 0; turn < turns; turn++) {
      double[] image = square(v);
      double eigenvalue = dot(v, image);
      double residual = 0;
      for (int i = 0; i < size; i++) {
        double off = image[i] - eigenvalue * v[i];
        residual += off * off;
      }
      if (Math.sqrt(residual) <= RESIDUAL || normalize(image) == 0) {
        return OptionalDouble.of(Math.sqrt(Math.max(0, eigenvalue)));
      }
      v = image;
    }
    return OptionalDouble.empty();
  }

  /**
   * Returns a fixed pseudo-random unit vector with mean 0. Any vector not orthogonal to the
   * dominant eigenvector would do.
   */
  private static double[] start(String stream, int size) {
    RandomStream random = RandomStream.named(0, stream, 0);
    double[] v = new double[size];
    Arrays.setAll(v, i -> random.nextGaussian());
    subtractMean(v);
    normalize(v);
    return v;
  }

  /** Scales v to unit norm unless it is 0, and returns the norm before scaling. */
  private static double normalize(double[] v) {
    double length = Math.sqrt(dot(v, v));
    for (int i = 0; i < v.length && length > 0; i++) {
      v[i] /= length;
    }
    return length;
  }

  /** Returns Bᵀ·B·v, for v with mean 0. */
  private double[] square(double[] v) {
    // B·v = W·v − mean(v)·1, and v has mean 0.
    double[] image = v;
    for (MixingMatrix matrix : matrices) {
      image = matrix.times(image);
    }
    // Bᵀ·p = Wᵀ·p − mean(p)·1.
    double mean = mean(image);
    for (int round = matrices.size() - 1; round >= 0; round--) {
      image = matrices.get(round).transposedTimes(image);
    }
    subtract(mean, image);
    subtractMean(image);
    return image;
  }

  private static void subtractMean(double[] values) {
    subtract(mean(values), values);
  }

  private static void subtract(double mean, double[] values) {
    for (int i = 0; i < values.length; i++) {
      values[i] -= mean;
    }
  }

  private static double mean(double[] values) {
    double sum = 0;
    for (double value : values) {
      sum += value;
    }
    return sum / values.length;
  }

  private static double dot(double[] x, double[] y) {
    double sum = 0;
    for (int i = 0; i < x.length; i++) {
      sum += x[i] * y[i];
    }
    return sum;
  }
}
