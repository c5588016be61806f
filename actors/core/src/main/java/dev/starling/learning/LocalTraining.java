package dev.starling.learning;

import dev.starling.algorithm.Averaging;
import dev.starling.algorithm.DriftCorrection;
import dev.starling.algorithm.Optimizer;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.settings.Anneal;
import dev.starling.learning.settings.Objective;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.random.RandomStream;

/**
 * The local training step of one learner: the task computes the gradient and the optimizer applies
 * it. The learning rate is fixed at the start of each update as schedule × objective scale. Used by
 * one thread.
 */
final class LocalTraining implements AutoCloseable {
  private final LocalTask task;
  private final StepSchedule schedule;
  private final ObjectiveScale scale;
  private final Optimizer optimizer;
  private final DivergenceGuard guard;

  /**
   * False under plain SGD, where weight decay in the gradient gives the same step and also reaches
   * the algorithms that exchange gradients.
   */
  private final boolean decouplesDecay;

  /** 0 for no clipping. */
  private final float clipNorm;

  /** Whether a step is as long as the gradient makes it, which it is not under Adam or clipping. */
  private final boolean growsWithGradient;

  private final Averaging averaging;

  private final DriftCorrection correction;

  private final UpdateSettings updateSettings;

  /** The expected length of the run, in updates per learner; 0 before the first update. */
  private double runUpdates;

  /** The learning rate of the update in progress, without any factor. */
  private double scheduledRate;

  private Anneal anneal = Anneal.NONE;
  private RandomStream order;

  private double stepSize;
  private double lastLoss;

  /**
   * @param optimizer owned by this object from now on
   * @param averaging borrowed
   */
  LocalTraining(
      LocalTask task,
      OptimizerSettings settings,
      UpdateSettings updateSettings,
      Optimizer optimizer,
      ObjectiveScale scale,
      DivergenceGuard guard,
      RandomStream order,
      Averaging averaging) {
    this.task = task;
    this.averaging = averaging;
    schedule = settings.schedule();
    decouplesDecay = settings.rule() != OptimizerSettings.Rule.SGD;
    clipNorm = (float) settings.clipNorm();
    growsWithGradient = settings.rule() != OptimizerSettings.Rule.ADAM && clipNorm == 0;
    this.scale = scale;
    scheduledRate = schedule.initialRate();
    correction = new DriftCorrection(task.parameters(), task.runningStatistics(), scheduledRate);
    this.updateSettings = updateSettings;
    this.optimizer = optimizer;
    this.guard = guard;
    this.order = order;
  }

  /**
   * Fixes the learning rate for the update that is starting.
   *
   * @param updates mean number of updates made per learner
   * @param taper further factor on the learning rate, in [0, 1]
   */
  void beginUpdate(double updates, long elapsedNs, double taper) {
    double factor = scale.next(Math.max(Objective.DEFAULT_SCALE_CAP, averaging.absorbableScale()));
    optimizer.observeScale(factor);
    scheduledRate = schedule.rateAt(updates, elapsedNs) * anneal.factorAt(updates);
    // The limits of a run that may stop early are only a cap, and often a generous one.
    runUpdates =
        updateSettings.mayStopEarly() ? updates : schedule.expectedUpdates(updates, elapsedNs);
    stepSize = scheduledRate * factor * taper;
    double progress = schedule.progressAt(updates, elapsedNs);
    stepSize *= averaging.beginUpdate(factor, updates, progress);
    optimizer.observeProgress(Math.round(updates) * updateSettings.stepsPerUpdate(), progress);
    // An optimizer applies a schedule of its own by itself, but the corrections must follow it too.
    scheduledRate *= optimizer.rateShare();
  }

  /** See {@link Objective#trainsIn}. */
  boolean trainsIn(long update) {
    return scale.trainsIn(update);
  }

  Averaging averaging() {
    return averaging;
  }

  /**
   * Trains on one mini-batch. Skips the optimizer step if the loss shows that the model has
   * diverged.
   *
   * @param step number of mini-batches that the learner has trained on so far
   * @param endsUpdate whether this is the last mini-batch of an update
   * @return the loss before the step
   */
  double step(ParameterVector theta, long step, boolean endsUpdate) {
    if (optimizer.isIdle()) {
      return lastLoss;
    }
    task.beforeStep(step, decouplesDecay);
    ParameterVector point = averaging.beginStep(theta);
    double rate = stepSize * averaging.stepFactor();
    task.expectRate(growsWithGradient ? rate : 0);
    double loss = task.nextBatch(point, order);
    lastLoss = loss;
    if (guard.isSane(loss)) {
      optimizer.observe(loss);
      optimizer.scaleDecay(task.decayFactor());
      optimizer.restrictTo(task.withGradient());
      if (clipNorm > 0) {
        task.clipGradient(clipNorm);
      }
      optimizer.step(point, task.gradient(), rate);
      task.afterStep(point, rate);
      if (!averaging.hasBlocks()) {
        // A slow machine corrects as much per second as a fast one, which keeps the sum at 0.
        correctDrift(point, scale.updatesPerTrainedUpdate());
      }
    }
    averaging.endStep(theta, endsUpdate);
    if (!averaging.equals(Averaging.NONE) && task.hasOwnParameters()) {
      // An average of a counter or a flag is no value that the model ever had.
      putBackOwn(theta);
    }
    return loss;
  }

  /**
   * Ends a block of primal gossip.
   *
   * @param updates mean number of updates made per learner
   * @param steps the same in steps, with those of the update in progress
   */
  void endBlock(ParameterVector theta, double updates, double steps, long elapsedNs, int learners) {
    scheduledRate = schedule.rateAt(updates, elapsedNs) * anneal.factorAt(updates);
    scheduledRate *= optimizer.rateShare();
    // The correction is one more step on x.
    correctDrift(averaging.beginStep(theta), averaging.pendingSteps());
    averaging.endBlock(theta, steps, learners, scheduledRate / schedule.initialRate());
  }

  private void correctDrift(ParameterVector point, double steps) {
    if (correction.apply(point, scheduledRate * steps) && task.hasOwnParameters()) {
      task.putBackOwn(point);
    }
  }

  /**
   * See {@link DriftCorrection#onMove}.
   *
   * @param peerSpeed the peer's updates divided by this learner's; above 0
   */
  void onMove(int offset, ParameterView move, double moveRate, double peerSpeed) {
    double weight = averaging.moveWeight(plainMoveWeight(moveRate), peerSpeed);
    correction.onMove(offset, move, weight, moveRate, scheduledRate);
  }

  private double plainMoveWeight(double moveRate) {
    return DriftCorrection.weightInRun(moveRate, runUpdates * updateSettings.stepsPerUpdate());
  }

  void resetCorrection() {
    correction.reset();
  }

  /**
   * Restores the task's local parameters in θ and in its average, after mixing has changed them.
   */
  void putBackOwn(ParameterVector theta) {
    task.putBackOwn(theta);
    ParameterVector average = averaging.model(theta);
    if (average != theta) {
      task.putBackOwn(average);
    }
  }

  /** Prefetch hook for {@link LearnerPrefetcher}. */
  long prefetch() {
    return task.samples() + scale.prefetch();
  }

  Anneal anneal() {
    return anneal;
  }

  void onAnneal(Anneal decided) {
    anneal = decided;
  }

  LocalTask task() {
    return task;
  }

  /** Discards the optimizer and task state of a model that was replaced. */
  void reset() {
    optimizer.reset();
    correction.reset();
    task.onReplaced();
  }

  void save(StateWriter out) {
    out.putLong(order.state());
    out.putDouble(stepSize);
    optimizer.save(out);
    task.save(out);
  }

  void restore(StateReader in) {
    order = RandomStream.restored(in.getLong());
    stepSize = in.getDouble();
    optimizer.restore(in);
    task.restore(in);
  }

  @Override
  public void close() {
    optimizer.close();
    correction.close();
    task.onClosed();
  }
}
