package dev.starling.measure;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Sparse per-learner weighted sums; serializable and mergeable. Immutable by convention: the arrays
 * are not copied.
 *
 * @param learners ids, ascending
 * @param sums parallel to {@code learners}
 * @param weights parallel to {@code learners}
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record LearnerSums(int[] learners, double[] sums, double[] weights) {
  static final LearnerSums NONE = new LearnerSums(new int[0], new double[0], new double[0]);

  /** Converts dense arrays, keeping the learners with a positive weight. */
  static LearnerSums of(double[] sums, double[] weights) {
    int[] learners = IntStream.range(0, sums.length).filter(i -> weights[i] > 0).toArray();
    return new LearnerSums(
        learners,
        Arrays.stream(learners).mapToDouble(i -> sums[i]).toArray(),
        Arrays.stream(learners).mapToDouble(i -> weights[i]).toArray());
  }

  LearnerSums plus(LearnerSums other) {
    int most = Math.max(last(learners), last(other.learners)) + 1;
    double[] allSums = new double[most];
    double[] allWeights = new double[most];
    addTo(allSums, allWeights);
    other.addTo(allSums, allWeights);
    return of(allSums, allWeights);
  }

  /** Returns the means of {@code count} learners; NaN for a learner without weight. */
  double[] means(int count) {
    double[] means = new double[count];
    Arrays.fill(means, Double.NaN);
    for (int i = 0; i < learners.length; i++) {
      means[learners[i]] = sums[i] / weights[i];
    }
    return means;
  }

  private void addTo(double[] allSums, double[] allWeights) {
    for (int i = 0; i < learners.length; i++) {
      allSums[learners[i]] += sums[i];
      allWeights[learners[i]] += weights[i];
    }
  }

  private static int last(int[] learners) {
    return learners.length == 0 ? -1 : learners[learners.length - 1];
  }
}
