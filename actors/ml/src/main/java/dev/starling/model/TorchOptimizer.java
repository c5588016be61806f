package dev.starling.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.starling.algorithm.Optimizer;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.python.PythonException;
import java.nio.ByteBuffer;

/**
 * One learner's instance of a user's {@code torch.optim} optimizers and schedulers, which {@code
 * starling_worker/optimizers.py} holds. They set their own learning rates. What the run's schedule
 * and the algorithm make of the initial rate is a factor on all of them. Used by the model's
 * thread.
 */
public final class TorchOptimizer implements Optimizer {
  /** The ordinals are the numbers of the actions in {@code optimizers.py}. */
  private enum Action {
    DESCRIBE,
    STEP,
    SAVE,
    RESTORE,
    FORGET
  }

  private static final int HEAD_BYTES = 1 + Integer.BYTES + Long.BYTES + Double.BYTES;

  private final TorchModel model;
  private final int learner;
  private final OptimizerSettings settings;
  private final long runSteps;
  private final double momentum;
  private final String description;
  private long step;
  private double progress;
  private double rateShare = 1;

  /**
   * @param learner the number under which the worker knows the learner
   * @throws PythonException if the user's function fails, or returns something unusable
   */
  TorchOptimizer(TorchModel model, int learner, OptimizerSettings settings, int stepsPerUpdate) {
    this.model = model;
    this.learner = learner;
    this.settings = settings;
    runSteps = settings.schedule().horizonUpdates() * stepsPerUpdate;
    ByteBuffer reply = model.callOptimizer(request(Action.DESCRIBE, 0));
    momentum = Math.min(reply.getDouble(), OptimizerSettings.MAX_MOMENTUM);
    description = UTF_8.decode(reply).toString();
  }

  /** Returns the classes and the hyperparameters, in one line. */
  public String description() {
    return description;
  }

  /**
   * @throws PythonException if the state holds anything but plain data
   */
  public void requireSaveable() {
    model.callOptimizer(request(Action.SAVE, 0));
  }

  private ByteBuffer request(Action action, int bytes) {
    boolean hasRate = settings.rule() == OptimizerSettings.Rule.TORCH;
    return ByteBuffer.allocate(Math.addExact(HEAD_BYTES, bytes))
        .put((byte) action.ordinal())
        .putInt(learner)
        .putLong(runSteps)
        .putDouble(hasRate ? settings.schedule().initialRate() : Double.NaN);
  }

  @Override
  public double momentum() {
    return momentum;
  }

  @Override
  public void observeProgress(long meanSteps, double share) {
    step = meanSteps;
    progress = share;
  }

  @Override
  public double rateShare() {
    return rateShare;
  }

  @Override
  public void step(ParameterVector theta, ParameterVector along, double size) {
    ByteBuffer request =
        request(Action.STEP, Long.BYTES + 2 * Double.BYTES)
            .putLong(step++)
            .putDouble(progress)
            .putDouble(size / settings.schedule().initialRate());
    rateShare = model.optimize(theta, along, request).getDouble();
  }

  @Override
  public void reset() {
    model.callOptimizer(request(Action.FORGET, 0));
  }

  /** Writes a count and that many longs, which only Python can read. Reading them runs no code. */
  @Override
  public void save(StateWriter out) {
    out.putDouble(rateShare);
    out.putLong(step);
    out.putDouble(progress);
    ByteBuffer state = model.callOptimizer(request(Action.SAVE, 0));
    out.putInt(state.remaining() / Long.BYTES);
    while (state.hasRemaining()) {
      out.putLong(state.getLong());
    }
  }

  @Override
  public void restore(StateReader in) {
    rateShare = in.getDouble();
    step = in.getLong();
    progress = in.getDouble();
    ByteBuffer request = request(Action.RESTORE, Math.multiplyExact(in.getInt(), Long.BYTES));
    while (request.hasRemaining()) {
      request.putLong(in.getLong());
    }
    model.callOptimizer(request);
  }

  @Override
  public void close() {
    try {
      model.forgetOptimizer(request(Action.FORGET, 0));
    } catch (PythonException reportedBefore) {
      // The worker or the run has ended.
    }
  }
}
