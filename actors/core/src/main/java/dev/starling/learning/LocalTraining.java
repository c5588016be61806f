package dev.starling.learning;

import dev.starling.algorithm.Anchor;
import dev.starling.algorithm.DriftCorrection;
import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.PrimalAveraging;
import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.change.Change;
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

  /** Null unless the algorithm is anchored gossip. */
  private final Anchor anchor;

  /** Null unless the algorithm is primal gossip. */
  private final PrimalAveraging primal;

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
   * @param anchor borrowed; null unless the algorithm is anchored gossip
   * @param primal borrowed; null unless the algorithm is primal gossip
   */
  LocalTraining(
      LocalTask task,
      OptimizerSettings settings,
      UpdateSettings updateSettings,
      Optimizer optimizer,
      ObjectiveScale scale,
      DivergenceGuard guard,
      RandomStream order,
      Anchor anchor,
      PrimalAveraging primal) {
    this.task = task;
    this.anchor = anchor;
    this.primal = primal;
    schedule = settings.schedule();
    decouplesDecay = settings.rule() != OptimizerSettings.Rule.SGD;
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
    double factor =
        anchor == null
            ? scale.next()
            : scale.next(Math.max(Objective.DEFAULT_SCALE_CAP, anchor.absorbableScale()));
    optimizer.observeScale(factor);
    if (anchor != null) {
      anchor.observeScale(factor);
    }
    scheduledRate = schedule.rateAt(updates, elapsedNs) * anneal.factorAt(updates);
    // The limits of a run that may stop early are only a cap, and often a generous one.
    runUpdates =
        updateSettings.mayStopEarly() ? updates : schedule.expectedUpdates(updates, elapsedNs);
    stepSize = scheduledRate * factor * taper;
    if (primal != null) {
      stepSize *= primal.rateFactor();
    } else if (anchor != null) {
      stepSize *= anchor.warmupFactor(updates, schedule.progressAt(updates, elapsedNs));
    }
  }

  /** Returns null unless the algorithm is primal gossip. */
  PrimalAveraging primal() {
    return primal;
  }

  boolean isAnchored() {
    return anchor != null;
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
    if (optimizer instanceof RoundAlgorithm algorithm && algorithm.isIdle()) {
      return lastLoss;
    }
    task.beforeStep(step, decouplesDecay);
    ParameterVector point = beginStep(theta);
    double loss = task.nextBatch(point, order);
    lastLoss = loss;
    if (guard.isSane(loss)) {
      optimizer.observe(loss);
      double rate = anchor == null ? stepSize : stepSize * anchor.rateFactor();
      optimizer.step(point, task.gradient(), rate);
      task.afterStep(point, rate);
      if (primal == null) {
        // A slow machine corrects as much per second as a fast one, which keeps the sum at 0.
        correctDrift(point, scale.speedRatio());
      }
    }
    if (anchor != null) {
      anchor.endStep(theta, endsUpdate);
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
    correctDrift(primal.point(), primal.pendingSteps());
    primal.endBlock(theta, steps, learners, scheduledRate / schedule.initialRate());
  }

  private void correctDrift(ParameterVector point, double steps) {
    if (correction.apply(point, scheduledRate * steps) && task.hasOwnParameters()) {
      task.putBackOwn(point);
    }
  }

  /** Returns the model at which the gradient is taken, and which the optimizer moves. */
  private ParameterVector beginStep(ParameterVector theta) {
    if (primal != null) {
      return primal.point();
    }
    return anchor == null ? theta : anchor.beginStep(theta);
  }

  /**
   * See {@link DriftCorrection#onMove}. Under primal gossip, a partition drifts once it has been
   * read many times. A move between machines of unequal speed shows mostly the faster one's lead,
   * which is no drift, so its weight is the square of the speeds' ratio. The faster machine applies
   * its correction more often, and takes that ratio once more to keep the sum at 0.
   *
   * @param peerSpeed the peer's updates divided by this learner's; above 0
   */
  void onMove(int offset, ParameterView move, double moveRate, double peerSpeed) {
    correction.onMove(offset, move, moveWeight(moveRate, peerSpeed), moveRate, scheduledRate);
  }

  private double moveWeight(double moveRate, double peerSpeed) {
    if (primal != null) {
      double ratio = Math.min(peerSpeed, 1 / peerSpeed);
      return primal.localWeight() * ratio * ratio * Math.min(1, peerSpeed);
    }
    return !updateSettings.behaviour().has(Change.CORRECTION_FOLLOWS_LENGTH)
        ? 1
        : DriftCorrection.weightInRun(moveRate, runUpdates * updateSettings.stepsPerUpdate());
  }

  void resetCorrection() {
    correction.reset();
  }

  /**
   * Restores the task's local parameters in θ and in its average, after mixing has changed them.
   */
  void putBackOwn(ParameterVector theta) {
    task.putBackOwn(theta);
    if (anchor != null) {
      task.putBackOwn(anchor.model());
    } else if (primal != null) {
      task.putBackOwn(primal.model());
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
  }
}
