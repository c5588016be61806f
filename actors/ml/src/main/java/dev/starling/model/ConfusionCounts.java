package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.params.ParameterVector;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What one θ made of one class, by the answers that {@link Evaluator} counts.
 *
 * @param samples of this class
 * @param right of these, those that were told right
 * @param answers samples of any class that were told to be of this one
 */
public record ConfusionCounts(int samples, int right, int answers) {

  /** Share of its samples that was told right, in [0, 1]; NaN where there are none. */
  public double recall() {
    return (double) right / samples;
  }

  /** Share of the answers for this class that was right, in [0, 1]; NaN where there are none. */
  public double precision() {
    return (double) right / answers;
  }

  /**
   * Looks at every sample of {@code data}, a batch at a time.
   *
   * @param batch is overwritten; the larger, the faster
   * @param classes above every target
   * @return one for each class, in their order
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
        int answer = Evaluator.answer(outputs, row, model.outputs());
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
