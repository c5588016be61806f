package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.params.ParameterVector;
import java.util.function.IntToDoubleFunction;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;

/**
 * Evaluates a model from its predictions only, so that all models are scored by the same rule. The
 * predicted class is the argmax, with ties going to the lower index (a single output of exactly 0.5
 * predicts class 1); a NaN probability counts as a wrong prediction.
 *
 * <p>The cross-entropy clips the probabilities of all classes alike, at the least that the outputs
 * can express for each of them. A single output p leaves 1 − p to class 0, so it is clipped at the
 * machine epsilon of a float, as in scikit-learn's {@code log_loss}: an error costs at most 15.9
 * nats. With an output per class, the limit is the smallest normal float, or 87.3 nats.
 */
public final class Evaluator {
  private static final int BATCH_ROWS = 256;
  private static final float EPSILON = Math.ulp(1f);

  private Evaluator() {}

  /**
   * Returns the loss and accuracy over all samples of {@code data}, without their weights.
   *
   * @param batch scratch space, overwritten; a larger one is faster
   */
  public static Evaluation evaluate(Model model, ParameterVector theta, DataSet data, Batch batch) {
    return score(model, theta, data, batch, ScoreAccumulator.UNWEIGHTED, false).evaluation();
  }

  /**
   * Like {@link #evaluate}, and keeps what the scores were computed from.
   *
   * @param kept receives the target of each sample, and then the predictions, row by row
   */
  public static Evaluation evaluate(
      Model model, ParameterVector theta, DataSet data, Batch batch, float[] kept) {
    ObjIntConsumer<float[]> store =
        (outputs, first) -> {
          int width = model.outputs();
          System.arraycopy(outputs, 0, kept, data.size() + first * width, batch.rows() * width);
          for (int row = 0; row < batch.rows(); row++) {
            kept[first + row] = batch.target(row);
          }
        };
    return withMetrics(
            model,
            data,
            () -> accumulate(model, theta, data, batch, ScoreAccumulator.UNWEIGHTED, false, store))
        .evaluation();
  }

  /**
   * Scores all samples of {@code data}, batch by batch.
   *
   * @param isRanked whether to keep a classifier's predictions, which ROC curves need
   */
  public static ScoreAccumulator score(
      Model model,
      ParameterVector theta,
      DataSet data,
      Batch batch,
      IntToDoubleFunction weights,
      boolean isRanked) {
    return withMetrics(
        model, data, () -> accumulate(model, theta, data, batch, weights, isRanked, (_, _) -> {}));
  }

  private static ScoreAccumulator withMetrics(
      Model model, DataSet data, Supplier<ScoreAccumulator> pass) {
    return model instanceof TorchModel torch ? torch.withMetrics(data.size(), pass) : pass.get();
  }

  /** Returns the loss of {@link #evaluate}, without the work for a module's metrics. */
  static double loss(Model model, ParameterVector theta, DataSet data, Batch batch) {
    return accumulate(model, theta, data, batch, ScoreAccumulator.UNWEIGHTED, false, (_, _) -> {})
        .evaluation()
        .loss();
  }

  private static ScoreAccumulator accumulate(
      Model model,
      ParameterVector theta,
      DataSet data,
      Batch batch,
      IntToDoubleFunction weights,
      boolean isRanked,
      ObjIntConsumer<float[]> observer) {
    int rankedRows = isRanked && model.classifies() ? data.size() : 0;
    ScoreAccumulator scores = new ScoreAccumulator(model.outputs(), model.classifies(), rankedRows);
    forEachBatch(
        model,
        theta,
        data,
        batch,
        (outputs, first) -> {
          if (data.hasCustomTask()) {
            scores.addLosses(outputs, batch.rows());
          } else {
            scores.add(outputs, batch::target, first, batch.rows(), weights);
          }
          observer.accept(outputs, first);
        });
    return scores;
  }

  /** Builds a model from its parameters, and scores all samples of {@code data}. */
  public static ScoreAccumulator score(
      ModelSpec kind, float[] theta, DataSet data, IntToDoubleFunction weights, boolean isRanked) {
    return withModel(
        kind,
        theta,
        data,
        (model, values, batch) -> score(model, values, data, batch, weights, isRanked));
  }

  /** Returns the loss of each sample, without its weight. */
  public static double[] lossesOf(ModelSpec kind, float[] theta, DataSet data) {
    return withModel(
        kind,
        theta,
        data,
        (model, values, batch) -> {
          double[] losses = new double[data.size()];
          forEachBatch(
              model,
              values,
              data,
              batch,
              (outputs, first) -> {
                for (int row = 0; row < batch.rows(); row++) {
                  losses[first + row] = lossOf(model, batch, outputs, row);
                }
              });
          return losses;
        });
  }

  /** Uses a model, its parameters and a batch, which are valid during the call. */
  public interface ModelUse<T> {
    T apply(Model model, ParameterVector theta, Batch batch);
  }

  /** Builds a model that fits {@code data}, and frees it after the use. */
  public static <T> T withModel(ModelSpec kind, float[] theta, DataSet data, ModelUse<T> use) {
    try (Model model = kind.create(data.features(), data.classes(), BATCH_ROWS);
        ParameterVector values = ParameterVector.allocate(theta.length);
        Batch batch = Batch.allocate(BATCH_ROWS, data.features())) {
      values.copyFrom(theta);
      return use.apply(model, values, batch);
    }
  }

  /** Passes on each batch's predictions, which are valid during the call, and its first row. */
  private static void forEachBatch(
      Model model, ParameterVector theta, DataSet data, Batch batch, ObjIntConsumer<float[]> sink) {
    float[] outputs = new float[Math.multiplyExact(batch.capacity(), model.outputs())];
    for (int first = 0; first < data.size(); first += batch.rows()) {
      fill(batch, data, first);
      model.predict(theta, batch, outputs);
      sink.accept(outputs, first);
    }
  }

  /** Replaces the rows of a batch by those that are evaluated together from {@code first} on. */
  public static void fill(Batch batch, DataSet data, int first) {
    int most = data.hasCustomTask() ? data.dataset().lossBatch() : batch.capacity();
    batch.clear();
    batch.addRange(data, first, Math.min(Math.min(most, batch.capacity()), data.size() - first));
  }

  /** Returns the predicted class for a row of outputs, or -1 if the row contains a NaN. */
  public static int predictedClass(float[] outputs, int row, int width) {
    int from = row * width;
    int highest = 0;
    for (int label = 0; label < width; label++) {
      if (Float.isNaN(outputs[from + label])) {
        return -1;
      }
      highest = outputs[from + label] > outputs[from + highest] ? label : highest;
    }
    return width == 1 && outputs[row] >= 0.5f ? 1 : highest;
  }

  /** Returns the loss of one row of a batch, without its weight; 0 if the row has no label. */
  public static double lossOf(Model model, Batch batch, float[] outputs, int row) {
    if (batch.hasCustomTask()) {
      return outputs[row];
    }
    return Float.isNaN(batch.target(row))
        ? 0
        : lossOf(outputs, row, model.outputs(), model.classifies(), batch.target(row));
  }

  static double lossOf(float[] outputs, int row, int width, boolean classifies, float target) {
    if (!classifies) {
      double error = outputs[row] - target;
      return 0.5 * error * error;
    }
    int label = labelOf(target, width);
    if (width == 1) {
      return -StrictMath.log(Math.max(label == 1 ? outputs[row] : 1 - outputs[row], EPSILON));
    }
    return -StrictMath.log(Math.max(outputs[row * width + label], Float.MIN_NORMAL));
  }

  /** A binary classifier on a numeric target takes every value but 1 for class 0. */
  static int labelOf(float target, int width) {
    return width == 1 && (int) target != 1 ? 0 : (int) target;
  }
}
