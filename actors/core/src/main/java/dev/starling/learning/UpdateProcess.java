package dev.starling.learning;

import dev.starling.algorithm.Averaging;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.mixing.FirstDraws;
import dev.starling.learning.mixing.GossipProcess;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.settings.Anneal;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import java.util.OptionalDouble;

/**
 * Runs a learner's updates, at the times that its {@link UpdateTimer} sets. An update is τ
 * mini-batches, one per input unless updates are atomic. The learner's other process is {@link
 * GossipProcess}. Used by one thread.
 */
final class UpdateProcess implements AutoCloseable {
  private final UpdateSettings settings;
  private final UpdateTimer timer;
  private final LocalTraining training;
  private final DivergenceGuard guard;
  private final VersionVector versions;
  private final LivePeers peers;
  private final UpdateRateEstimator rates;
  private final LearnerCounters counters;

  /** The staleness target in update lengths, and at least 1. */
  private final double expectedStaleness;

  private final Averaging averaging;

  /** Null unless the averaging has blocks. */
  private final RelativeSpeeds peerSpeeds;

  /** Null unless the learners share the update limit. */
  private final SharedProgress shared;

  /** Cached from the task to save three pointer loads per frame. */
  private final boolean hasOwnParameters;

  /** Whether the schedule allows an anneal, which the saved state then includes. */
  private final boolean mayAnneal;

  /** The limit of the settings, until an anneal lowers it; 0 for none. */
  private long limit;

  /** {@link #progress()} when the latest update began. */
  private double meanUpdates;

  private long startedNs;
  private int stepsDone;
  private long updatesBefore;

  /** How many updates the peers were ahead when this learner restarted without state. */
  private long missedUpdates;

  UpdateProcess(
      LearnerSettings learnerSettings,
      UpdateTimer timer,
      LocalTraining training,
      DivergenceGuard guard,
      VersionVector versions,
      LivePeers peers,
      UpdateRateEstimator rates,
      LearnerCounters counters) {
    settings = learnerSettings.updates();
    limit = settings.limit();
    mayAnneal = learnerSettings.optimizer().schedule().shape() == StepSchedule.Shape.PLATEAU;
    expectedStaleness =
        learnerSettings.capacity() instanceof CapacitySettings.Law law
            ? Math.max(1, law.target())
            : 1;
    averaging = training.averaging();
    peerSpeeds = averaging.assumesIid() ? new RelativeSpeeds() : null;
    this.timer = timer;
    this.training = training;
    this.guard = guard;
    this.versions = versions;
    this.peers = peers;
    this.rates = rates;
    this.counters = counters;
    shared = settings.isLimitShared() ? new SharedProgress(settings, versions, rates) : null;
    hasOwnParameters = training.task().hasOwnParameters();
    training.task().firstBatches().coverShare(learnerSettings.objective().frequency());
    follow(GossipPlan.NONE);
  }

  void start(long nowNs) {
    startedNs = nowNs;
  }

  /** Resumes a run that began at {@code startedAtNs}, after {@code updatesMade} updates. */
  void startAfter(long updatesMade, long startedAtNs) {
    updatesBefore = updatesMade;
    startedNs = startedAtNs;
  }

  /** Returns the time since this learner's run began, as far as the learner knows. */
  long elapsedNs(long nowNs) {
    return nowNs - startedNs;
  }

  /** Adds to the time since the run began. */
  void skip(long durationNs) {
    startedNs -= durationNs;
  }

  /** Moves the run's start time back to {@code startedAtNs}, if that is earlier. */
  void startBy(long startedAtNs) {
    startedNs = Math.min(startedNs, startedAtNs);
  }

  /**
   * Advances the learning-rate schedule to the peers' progress, {@code updates}, after a restart
   * without state. The learner still makes all its updates, but making the missed ones at the
   * early, large learning rate after the peers have converged would pull every model toward its
   * local data. The offset never decreases, because the peers' counts start again from 0 when a
   * whole run restarts.
   */
  void catchUpWith(long updates) {
    missedUpdates = Math.max(missedUpdates, updates - updatesMade() - Math.round(rates.ahead()));
  }

  /** See {@link Learner#raiseMeanUpdates}. */
  void raiseMeanUpdates(long known) {
    if (shared != null) {
      shared.raiseTo(Math.min(known, limit));
    }
  }

  /** Applies the plan from the next update on. */
  void follow(GossipPlan plan) {
    timer.follow(plan);
    if (averaging.assumesIid()) {
      double staleness = expectedStaleness * plan.updateLength();
      rates.scaleWindow(staleness);
      averaging.expectStaleness(staleness * settings.stepsPerUpdate());
    }
  }

  /** Returns the number of the learner's own updates in the model, across all incarnations. */
  long updatesMade() {
    return updatesBefore + Version.count(versions.own());
  }

  /**
   * Estimates the mean number of updates per learner. The learning-rate schedule follows this
   * rather than the learner's own count: otherwise, late in a run, stragglers would take much
   * larger steps than the rest and pull every model toward their local data.
   */
  private double progress() {
    return shared != null
        ? shared.mean(updatesBefore)
        : updatesMade() + missedUpdates + rates.ahead();
  }

  /**
   * Returns a factor on the learning rate that falls from 1 as peers reach the update limit. Paced
   * learners reach it at different times, and the remaining ones minimise the loss of their own
   * data only. Under plain gossip a learner's model drifts toward its data, which shrinks its
   * gradient. A gradient at the anchor stays large until every model has followed. Free-running
   * learners need no factor, because the lead keeps them together.
   */
  private double taper() {
    if (!averaging.tracksPeers() || !timer.isPaced() || limit == 0) {
      return 1;
    }
    double stillTraining = versions.shareBelow(limit);
    return stillTraining * stillTraining;
  }

  /** Whether the learner has reached its update limit, or knows the shared one to be reached. */
  boolean isFinished() {
    return shared != null ? shared.isReached() : limit > 0 && updatesMade() >= limit;
  }

  double meanUpdates() {
    return meanUpdates;
  }

  Anneal anneal() {
    return training.anneal();
  }

  void onAnneal(Anneal anneal) {
    training.onAnneal(anneal);
    if (!isFinished()) {
      // Protocols learn at the end of an update that it was the last, so one more must follow.
      limit = Math.max(anneal.shorten(settings.limit()), shared == null ? updatesMade() + 1 : 0);
    }
  }

  /**
   * Runs the mini-batches of one input and schedules the next, unless they complete an update or
   * the model has diverged.
   *
   * @return the loss of the last mini-batch; 0 in an update without training
   */
  double step(ParameterVector theta, long nowNs, LearnerEffects effects) {
    timer.stopWaiting();
    if (stepsDone == 0) {
      meanUpdates = progress();
      if (!training.trainsIn(updatesMade())) {
        skipUpdate(theta);
        return 0;
      }
      training.beginUpdate(meanUpdates, nowNs - startedNs, taper());
    }
    int until = settings.atomic() ? settings.stepsPerUpdate() : stepsDone + 1;
    double loss = 0;
    while (stepsDone < until && guard.isSane(loss)) {
      long step = (updatesMade() + missedUpdates) * settings.stepsPerUpdate() + stepsDone;
      loss = training.step(theta, step, stepsDone + 1 == settings.stepsPerUpdate());
      counters.increment(LearnerCounter.STEPS);
      stepsDone++;
      if (averaging.countStep()) {
        endBlock(theta, nowNs);
      }
      if (training.task().hasLoss()) {
        effects.record(LearnerEffects.Measure.BATCH_LOSS, loss);
      }
    }
    if (guard.isSane(loss) && !isUpdateComplete()) {
      timer.wake(nowNs, effects);
    }
    return loss;
  }

  /** Waits for the loss of the last batch, if it was queued on a device; otherwise returns 0. */
  double awaitLoss(LearnerEffects effects) {
    OptionalDouble loss = training.task().awaitLoss();
    loss.ifPresent(value -> effects.record(LearnerEffects.Measure.BATCH_LOSS, value));
    return loss.orElse(0);
  }

  /** The steps still count, because exchanges measure a learner's progress by them. */
  private void skipUpdate(ParameterVector theta) {
    averaging.skipUpdate(theta);
    stepsDone = settings.stepsPerUpdate();
    counters.add(LearnerCounter.STEPS, stepsDone);
  }

  /** Ends the current block; only if the averaging {@link Averaging#hasBlocks}. */
  void endBlock(ParameterVector theta, long nowNs) {
    double updates = progress();
    double steps = updates * settings.stepsPerUpdate() + (double) stepsDone / versions.heard();
    training.endBlock(theta, updates, steps, elapsedNs(nowNs), peers.count());
    onMixed(theta);
  }

  /** Whether the current update's τ mini-batches are done. */
  boolean isUpdateComplete() {
    return stepsDone == settings.stepsPerUpdate();
  }

  /** Counts the update that has just completed. */
  void countUpdate(long nowNs, LearnerEffects effects) {
    stepsDone = 0;
    versions.advanceOwn();
    if (shared != null) {
      shared.onUpdate(updatesBefore, limit);
    }
    counters.increment(LearnerCounter.UPDATES);
    timer.onOwnUpdate(nowNs, effects);
  }

  /** Learns from a move between machines, which also shows that they have not stalled. */
  void onMove(FrameView frame, ParameterView move, long nowNs, LearnerEffects effects) {
    double peerSpeed =
        averaging.assumesIid()
            ? peerSpeeds.ratio(frame.source(), frame.sourceVersion(), versions.own())
            : 1;
    training.onMove(frame.offset(), move, frame.capacityIntegral(), peerSpeed);
    timer.onMove(nowNs, effects);
  }

  /** Must be called when a learner has come or gone. */
  void onPeersChanged() {
    training.resetCorrection();
    timer.onPeersChanged();
  }

  /** Prefetches the fields that every input reads; see {@link LearnerPrefetcher}. */
  long prefetch() {
    return stepsDone + timer.prefetch();
  }

  /** Prefetches the additional fields that a step reads. */
  long prefetchTraining() {
    return timer.prefetchClock() + training.prefetch() + peers.count();
  }

  /** Prefetches the samples of the next step. */
  long prefetchSamples() {
    return training.task().prefetchSamples();
  }

  ParameterVector wholeModel(ParameterVector theta) {
    return training.task().wholeModel(theta);
  }

  boolean hasPersonalTensors() {
    return training.task().hasPersonalTensors();
  }

  long partitionHash() {
    return training.task().partitionHash();
  }

  FirstDraws firstBatches() {
    return training.task().firstBatches();
  }

  /** Must be called after θ is restored from a saved state. */
  void onRestored(ParameterVector theta) {
    training.task().onRestored(theta);
  }

  /** Must be called after peers' models are mixed into θ. */
  void onMixed(ParameterVector theta) {
    if (hasOwnParameters) {
      training.putBackOwn(theta);
    }
  }

  /** Discards the state of a model that was replaced. */
  void reset() {
    training.reset();
    if (shared != null) {
      shared.onReplaced();
    }
    stepsDone = 0;
    timer.stopWaiting();
  }

  void save(StateWriter out, long nowNs) {
    out.putLong(startedNs - nowNs);
    out.putLong(timer.wakeAtNs() - nowNs);
    out.putInt(stepsDone);
    out.putLong(updatesMade());
    out.putLong(missedUpdates);
    timer.save(out, nowNs);
    training.save(out);
    if (shared != null) {
      shared.save(out);
    }
    if (mayAnneal) {
      out.putLong(anneal().fromUpdates());
      out.putLong(anneal().untilUpdates());
      out.putLong(limit);
    }
  }

  /** Restores the saved state. {@link #versions} must be restored first. */
  void restore(StateReader in, long nowNs) {
    startedNs = nowNs + in.getLong();
    long wakeAtNs = nowNs + in.getLong();
    stepsDone = in.getInt();
    updatesBefore = in.getLong() - Version.count(versions.own());
    missedUpdates = in.getLong();
    timer.restore(in, wakeAtNs, nowNs);
    training.restore(in);
    if (shared != null) {
      shared.restore(in);
    }
    if (mayAnneal) {
      training.onAnneal(new Anneal(in.getLong(), in.getLong()));
      limit = in.getLong();
    }
  }

  @Override
  public void close() {
    training.close();
  }
}
