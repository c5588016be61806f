package dev.starling.sim.staleness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Accumulates staleness statistics from the version matrix at each point of the measurement grid. A
 * sample is one pass over all rows, and keeps per-origin sums for the mean, the extremes over
 * holders and the two halves of the window. Not thread-safe.
 */
final class StalenessAverages {
  /** Staleness below this goes into a histogram, which costs one addition instead of six. */
  private static final int NEAR = 32;

  private final Population population;
  private final VersionMatrix versions;
  private final int columns;
  private final int expected;

  private int samples;
  private final long[] originSums;
  private long firstHalfSum;
  private double squares;
  private long fresh;
  private long unheard;
  private double worst;
  private double freshest;
  private double ages;
  private double ageSquares;
  private double silence;

  private final long[] rowSquares;
  private final int[] rowMost;
  private final int[] rowLeast;
  private final int[] newest;
  private final int[] known;

  /** Histogram of holders, indexed by column and staleness. */
  private final int[] nearHolders;

  /**
   * @param expected total number of samples that will be taken; must be even
   */
  StalenessAverages(Population population, int expected) {
    this.population = population;
    this.expected = expected;
    versions = population.versions();
    columns = versions.columns();
    originSums = new long[columns];

    rowSquares = new long[columns];

    rowMost = new int[columns];
    rowLeast = new int[columns];
    newest = new int[columns];
    known = new int[columns];
    nearHolders = new int[columns * NEAR];
  }

  int samples() {
    return samples;
  }

  /** Takes one sample of the current matrix. */
  void sample(double time) {
    clear();
    for (int holder = 0; holder < versions.learners(); holder++) {
      count(holder);
    }
    addNear();
    if (versions.hasBirths()) {
      addAges(time);
    }
    fold();
    silence += population.longestSilence(time);
    samples++;
  }

  /** Returns the metrics so far; {@link StalenessFigures#ALONE} for a single learner. */
  StalenessFigures figures() {
    if (versions.learners() == 1) {
      return StalenessFigures.ALONE;
    }
    double pairs = pairs();
    double mean = mean();
    double ageMean = versions.hasBirths() ? ages / pairs : Double.NaN;
    return new StalenessFigures(
        mean,
        squares / pairs - mean * mean,
        fresh / pairs,
        worst / samples / columns,
        freshest / samples / columns,
        ageMean,
        ageSquares / pairs - ageMean * ageMean,
        silence / samples);
  }

  /** Returns the mean staleness in the first (0) or second (1) half of the window. */
  double half(int which) {
    double sum = which == 0 ? firstHalfSum : Arrays.stream(originSums).sum() - firstHalfSum;
    return versions.learners() == 1 ? 0 : sum * 2 / pairs();
  }

  /**
   * Returns the fraction of pairs in which the holder had at least one of the origin's updates, or
   * the origin had made none.
   */
  double coverage() {
    return versions.learners() == 1 ? 1 : 1 - unheard / pairs();
  }

  /** Returns the mean staleness of each tracked origin, in order of learner id. */
  List<Double> originMeans() {
    List<Double> means = new ArrayList<>(columns);
    for (long sum : originSums) {
      means.add(versions.learners() == 1 ? 0 : sum * columns / pairs());
    }
    return means;
  }

  private double mean() {
    return Arrays.stream(originSums).sum() / pairs();
  }

  private double pairs() {
    return (double) samples * columns * (versions.learners() - 1);
  }

  private void clear() {

    Arrays.fill(rowSquares, 0);

    Arrays.fill(rowMost, 0);
    Arrays.fill(rowLeast, Integer.MAX_VALUE);
    Arrays.setAll(newest, versions::newest);
  }

  private void count(int holder) {
    versions.rows().read(holder, known);
    for (int c = 0; c < columns; c++) {
      int behind = newest[c] - known[c];
      if (behind < NEAR) {
        nearHolders[c * NEAR + behind]++;
      } else {
        add(c, behind, 1);
      }
    }
  }

  private void addNear() {
    for (int c = 0; c < columns; c++) {
      // Exclude the origin's own row.
      nearHolders[c * NEAR]--;
      for (int behind = 0; behind < NEAR; behind++) {
        if (nearHolders[c * NEAR + behind] > 0) {
          add(c, behind, nearHolders[c * NEAR + behind]);
        }
      }
    }
    Arrays.fill(nearHolders, 0);
  }

  private void add(int c, int behind, int holders) {
    originSums[c] += (long) behind * holders;
    rowSquares[c] += (long) behind * behind * holders;
    fresh += behind == 0 ? holders : 0;
    unheard += behind > 0 && behind == newest[c] ? holders : 0;
    rowMost[c] = Math.max(rowMost[c], behind);
    rowLeast[c] = Math.min(rowLeast[c], behind);
  }

  private void addAges(double time) {

    for (int holder = 0; holder < versions.learners(); holder++) {
      int own = versions.columnOf(holder);

      for (int c = 0; c < columns; c++) {
        if (c != own) {
          double age = population.age(versions.rows().get(holder, columns + c), time);
          ages += age;
          ageSquares += age * age;
        }
      }
    }
  }

  private void fold() {
    if (versions.learners() == 1) {
      return;
    }
    if (2 * samples < expected) {
      firstHalfSum = Arrays.stream(originSums).sum();
    }
    for (int c = 0; c < columns; c++) {
      squares += rowSquares[c];
      worst += rowMost[c];
      freshest += rowLeast[c];
    }
  }
}
