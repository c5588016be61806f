package dev.starling.run;

import dev.starling.data.partition.Partitions;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The share of its updates in which each learner trains.
 *
 * <p>The pooled objective weights a learner by its rows. If that weight scales the learning rate, a
 * small partition's gradient costs as much as a large one's, and hardly moves the model. With
 * {@code steps.weighting = frequency}, a learner with m rows instead trains in the share
 *
 * <pre>  s = min(1, m/m̄)</pre>
 *
 * <p>of its updates, with a step that is 1/s times as long. The expected step is unchanged. A
 * learner above the mean m̄ still scales its learning rate: measuring s against the largest
 * partition would save more gradients, but their added noise costs as many updates and can end a
 * plateau schedule early. Immutable.
 */
public final class TrainingFrequencies {
  /** Empty if every learner trains in every update. */
  private final double[] frequencies;

  TrainingFrequencies(RunDescription run, Partitions partitions) {
    if (!run.weightsByFrequency()) {
      frequencies = new double[0];
      return;
    }
    double meanRows = partitions.meanSize();
    frequencies =
        IntStream.range(0, run.learners())
            .mapToDouble(learner -> Math.min(1, partitions.size(learner) / meanRows))
            .toArray();
  }

  /** Returns a learner's frequency, in (0, 1]. */
  public double of(int learner) {
    return frequencies.length == 0 ? 1 : frequencies[learner];
  }

  /** Returns the mean over the learners, in (0, 1]. */
  public double mean() {
    return Arrays.stream(frequencies).average().orElse(1);
  }
}
