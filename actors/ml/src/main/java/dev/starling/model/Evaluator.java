package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.params.ParameterVector;

/**
 * Evaluates a model from its predictions only, so that all models are scored by the same rule. The
 * predicted class is the argmax, with ties going to the lower index (a single output of exactly 0.5
 * predicts class 1); a NaN probability counts as a wrong prediction. Probabilities are clipped to
 * the smallest normal float, so a probability of 0 costs 87.3 nats.
 */
public final class Evaluator {
  private static final int BATCH_ROWS = 256;

  private Evaluator() {}

  /**
   * Evaluates all samples of {@code data}, batch by batch.
   *
   * @param batch scratch space, overwritten; a larger one is faster
   */
  public static Evaluation evaluate(Model model, ParameterVector theta, DataSet data, Batch batch) {
    return evaluate(model, theta, data, batch, (any, rows, outputs, first) -> {});
  }

  /** Evaluates all samples, and passes each batch's predictions on, for further scores. */
  public static Evaluation evaluate(
      Model model, ParameterVector theta, DataSet data, Batch batch, PredictedBatch sink) {
    float[] outputs = new float[Math.multiplyExact(batch.capacity(), model.outputs())];
    double loss = 0;
    int correct = 0;
    for (int first = 0; first < data.size(); first += batch.rows()) {
      batch.clear();
      batch.addRange(data, first, Math.min(batch.capacity(), data.size() - first));
      model.predict(theta, batch, outputs);
      loss += lossOf(model, batch, outputs);
      correct += model.classifies() ? countCorrect(batch, outputs, model.outputs()) : 0;
      sink.accept(model, batch, outputs, first);
    }
    double accuracy = model.classifies() ? (double) correct / data.size() : Double.NaN;
    return new Evaluation(loss / data.size(), accuracy, data.size());
  }

  /** Returns the loss of each sample, as in {@link #lossOf(Model, Batch, float[], int)}. */
  public static double[] lossesOf(ModelSpec kind, float[] theta, DataSet data) {
    double[] losses = new double[data.size()];
    forEachBatch(
        kind,
        theta,
        data,
        (model, batch, outputs, first) -> {
          for (int row = 0; row < batch.rows(); row++) {
            losses[first + row] = lossOf(model, batch, outputs, row);
          }
        });
    return losses;
  }

  /** Returns the predictions for all samples, row by row. */
  public static float[] outputsOf(ModelSpec kind, float[] theta, DataSet data) {
    float[][] all = new float[1][];
    forEachBatch(
        kind,
        theta,
        data,
        (model, batch, outputs, first) -> {
          int width = model.outputs();
          if (first == 0) {
            all[0] = new float[Math.multiplyExact(data.size(), width)];
          }
          System.arraycopy(outputs, 0, all[0], first * width, batch.rows() * width);
        });
    return all[0];
  }

  /** Receives the predictions of a batch, which are valid only during the call. */
  public interface PredictedBatch {
    void accept(Model model, Batch batch, float[] outputs, int firstRow);
  }

  private static void forEachBatch(
      ModelSpec kind, float[] theta, DataSet data, PredictedBatch sink) {
    try (Model model = kind.create(data.features(), data.classes(), BATCH_ROWS);
        ParameterVector values = ParameterVector.allocate(theta.length);
        Batch batch = Batch.allocate(BATCH_ROWS, data.features())) {
      values.copyFrom(theta);
      float[] outputs = new float[Math.multiplyExact(BATCH_ROWS, model.outputs())];
      for (int first = 0; first < data.size(); first += batch.rows()) {
        batch.clear();
        batch.addRange(data, first, Math.min(BATCH_ROWS, data.size() - first));
        model.predict(values, batch, outputs);
        sink.accept(model, batch, outputs, first);
      }
    }
  }

  /** Returns the predicted class for a row of outputs, or -1 if the row contains a NaN. */
  public static int predictedClass(float[] outputs, int row, int width) {
    for (int label = 0; label < Math.max(2, width); label++) {
      if (predicts(outputs, row, width, label)) {
        return label;
      }
    }
    return -1;
  }

  /** Returns the sum of the losses of a batch. */
  public static double lossOf(Model model, Batch batch, float[] outputs) {
    double sum = 0;
    for (int row = 0; row < batch.rows(); row++) {
      sum += lossOf(model, batch, outputs, row);
    }
    return sum;
  }

  /** Returns the loss of one row of a batch, without its weight. */
  public static double lossOf(Model model, Batch batch, float[] outputs, int row) {
    return model.classifies()
        ? crossEntropy(outputs, row, model.outputs(), batch.label(row))
        : halfSquare(outputs[row] - batch.target(row));
  }

  private static double crossEntropy(float[] outputs, int row, int width, int label) {
    float probability;
    if (width == 1) {
      probability = label == 1 ? outputs[row] : 1 - outputs[row];
    } else {
      probability = outputs[row * width + label];
    }
    return -StrictMath.log(Math.max(probability, Float.MIN_NORMAL));
  }

  private static double halfSquare(double error) {
    return 0.5 * error * error;
  }

  public static int countCorrect(Batch batch, float[] outputs, int width) {
    int correct = 0;
    for (int row = 0; row < batch.rows(); row++) {
      correct += predicts(outputs, row, width, batch.label(row)) ? 1 : 0;
    }
    return correct;
  }

  private static boolean predicts(float[] outputs, int row, int width, int label) {
    return width == 1
        ? predictsBinary(outputs[row], label)
        : isHighest(outputs, row * width, width, label);
  }

  private static boolean predictsBinary(float probabilityOfOne, int label) {
    return label == 1 ? probabilityOfOne >= 0.5f : probabilityOfOne < 0.5f;
  }

  private static boolean isHighest(float[] outputs, int from, int width, int label) {
    float own = outputs[from + label];
    for (int i = 0; i < label; i++) {
      if (!(own > outputs[from + i])) {
        return false;
      }
    }
    for (int i = label + 1; i < width; i++) {
      if (!(own >= outputs[from + i])) {
        return false;
      }
    }
    return true;
  }
}
