package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.params.ParameterVector;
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

  /**
   * Counts the predictions for all samples of {@code data}, batch by batch.
   *
   * @param batch scratch space, overwritten; a larger one is faster
   * @param classes number of classes, greater than every label
   * @return the counts, indexed by class
   */
  public static List<ConfusionCounts> of(
      Model model, ParameterVector theta, DataSet data, Batch batch, int classes) {
    int[] samples = new int[classes];
    int[] right = new int[classes];
    int[] answers = new int[classes];
    float[] outputs = new float[Math.multiplyExact(batch.capacity(), model.outputs())];
    for (int first = 0; first < data.size(); first += batch.rows()) {
      batch.clear();
      batch.addRange(data, first, Math.min(batch.capacity(), data.size() - first));
      model.predict(theta, batch, outputs);
      for (int row = 0; row < batch.rows(); row++) {
        int label = batch.label(row);
        int answer = Evaluator.predictedClass(outputs, row, model.outputs());
        samples[label]++;
        right[label] += answer == label ? 1 : 0;
        if (answer >= 0 && answer < classes) {
          answers[answer]++;
        }
      }
    }
    return IntStream.range(0, classes)
        .mapToObj(each -> new ConfusionCounts(samples[each], right[each], answers[each]))
        .toList();
  }
}
