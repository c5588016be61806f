package dev.starling.model;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Confusion counts of one class for one θ, with predictions made by the rule of {@link Evaluator}.
 *
 * @param samples samples of this class (the support)
 * @param right samples of this class that were predicted correctly (true positives)
 * @param answers samples of any class that were predicted as this class
 */
public record ConfusionCounts(int samples, int right, int answers) {

  /** Returns the recall, in [0, 1]; NaN if the class has no samples. */
  public double recall() {
    return (double) right / samples;
  }

  /** Returns the precision, in [0, 1]; NaN if the class was never predicted. */
  public double precision() {
    return (double) right / answers;
  }

  /** Returns the harmonic mean of precision and recall; NaN if both are undefined. */
  public double f1() {
    return 2.0 * right / (samples + answers);
  }

  /** Counts the predictions of the batches that it receives. Used by one thread. */
  public static final class Counter implements Evaluator.PredictedBatch {
    private final int[] samples;
    private final int[] right;
    private final int[] answers;

    /**
     * @param classes number of classes, greater than every label
     */
    public Counter(int classes) {
      samples = new int[classes];
      right = new int[classes];
      answers = new int[classes];
    }

    @Override
    public void accept(Model model, Batch batch, float[] outputs, int firstRow) {
      for (int row = 0; row < batch.rows(); row++) {
        int label = batch.label(row);
        int answer = Evaluator.predictedClass(outputs, row, model.outputs());
        samples[label]++;
        right[label] += answer == label ? 1 : 0;
        if (answer >= 0 && answer < answers.length) {
          answers[answer]++;
        }
      }
    }

    /** Returns the counts, indexed by class. */
    public List<ConfusionCounts> counts() {
      return IntStream.range(0, samples.length)
          .mapToObj(each -> new ConfusionCounts(samples[each], right[each], answers[each]))
          .toList();
    }
  }
}
