package dev.starling.federation;

import dev.starling.algorithm.Optimizer;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.model.Batch;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.saved.ModelDescription;
import java.util.stream.IntStream;

/**
 * Adapts a model to one site's rows: at most 300 steps or ten epochs of Adam at a fifth of the
 * learning rate, without dropout or weight decay. The result is the moving average of the
 * parameters at the step where that average has the lowest validation loss. Stateless.
 */
final class FineTuning {
  private static final int MAX_STEPS = 300;
  private static final int MAX_EPOCHS = 10;

  /** The learning rate, as a share of that for training from the start. */
  private static final double RATE_SHARE = 0.2;

  /** Each validation is one more chance for noise to win. */
  private static final int VALIDATIONS = 15;

  private static final double MOMENTUM = 0.9;

  private FineTuning() {}

  /**
   * Returns the fine-tuned θ; {@code start} if no step has lowered the validation loss.
   *
   * @param adamRate the learning rate at which Adam would train the model from the start
   */
  static float[] of(
      ModelDescription description,
      float[] start,
      DataSplit rows,
      int batchSize,
      double adamRate,
      RandomStream random) {
    DataSet train = rows.train();
    int size = Math.min(batchSize, train.size());
    int steps = (int) Math.min(MAX_STEPS, (long) MAX_EPOCHS * train.size() / size);
    int period = Math.max(1, steps / VALIDATIONS);
    double rate = RATE_SHARE * adamRate;
    OptimizerSettings adam =
        new OptimizerSettings(
            OptimizerSettings.Rule.ADAM, StepSchedule.constant(rate), MOMENTUM, 0);
    try (Model model = description.create(size);
        Optimizer optimizer = adam.create(start.length);
        ParameterVector theta = ParameterVector.allocate(start.length);
        ParameterVector average = ParameterVector.allocate(start.length);
        ParameterVector gradient = ParameterVector.allocate(start.length);
        Batch batch = Batch.allocate(size, train.features())) {
      theta.copyFrom(start);
      average.copyFrom(start);
      float[] best = start;
      double bestLoss = Evaluator.evaluate(model, average, rows.validation(), batch).loss();
      int[] order = IntStream.range(0, train.size()).toArray();
      int batchesPerEpoch = order.length / size;
      for (int step = 0; step < steps; step++) {
        if (step % batchesPerEpoch == 0) {
          random.shuffle(order);
        }
        batch.clear();
        batch.add(train, order, step % batchesPerEpoch * size, size);
        model.lossAndGradient(theta, batch, gradient);
        optimizer.step(theta, gradient, rate);
        // The average spans the steps between two validations.
        Kernels.scale(1 - 1f / period, average);
        Kernels.axpy(1f / period, theta, average);
        if ((step + 1) % period == 0) {
          double loss = Evaluator.evaluate(model, average, rows.validation(), batch).loss();
          best = loss < bestLoss ? average.toArray() : best;
          bestLoss = loss < bestLoss ? loss : bestLoss;
        }
      }
      return best;
    }
  }
}
