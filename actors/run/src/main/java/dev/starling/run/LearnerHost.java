package dev.starling.run;

import dev.starling.algorithm.registry.LearnerContext;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ValidationPoint;
import dev.starling.model.Evaluation;
import dev.starling.model.MetricValue;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.agrona.CloseHelper;

/**
 * Hosts one learner across its incarnations: records and delivers its inputs, validates its model,
 * lets it follow the run's anneal, and keeps its best model. A lane, the simulator, a site and the
 * baselines all use this class. Each supplies only the time, as an argument, and the link, as
 * {@link LearnerEffects}. Used by the learner's thread.
 */
public final class LearnerHost implements AutoCloseable {
  private final LearnerEffects link;
  private final LearnerPace pace = new LearnerPace();

  private Learner learner;
  private LearnerEffects effects;

  private InputLog log = InputLog.NONE;

  /** Null if the model is never validated, as in a benchmark of the simulator. */
  private LearnerValidation validation;

  /** The counts in the state from which the learner was restored; null if it was not. */
  private LearnerCounters restoredCounts;

  /**
   * @param link performs the learner's effects
   */
  public LearnerHost(LearnerEffects link) {
    this.link = link;
    effects = link;
  }

  /** Takes over a learner that has not started, in place of a closed one. */
  public void take(Learner fresh) {
    learner = fresh;
    restoredCounts = null;
  }

  /** Records the learner's inputs and effects from now on; null to record nothing. */
  public void record(InputLog to) {
    log = to == null ? InputLog.NONE : to;
    effects = log.recording(link);
  }

  @SuppressWarnings("ReferenceEquality")
  public boolean isRecorded() {
    return log != InputLog.NONE;
  }

  /** Validates the learner, and its later incarnations, as the assembly's run asks. */
  public void validateOn(RunAssembly assembly, Workspace workspace) {
    validation = new LearnerValidation(assembly, workspace);
  }

  /** Makes the initial model a candidate for the best one; call before the learner starts. */
  public void validateInitialModel() {
    validation.begin(learner);
  }

  public Learner learner() {
    return learner;
  }

  public LearnerPace pace() {
    return pace;
  }

  /** Returns the updates that the learner's counters hold. */
  public long updates() {
    return learner.counters().get(LearnerCounter.UPDATES);
  }

  /** Returns the learner's counters, without the counts that it was restored with. */
  public LearnerCounters countedHere() {
    return restoredCounts == null ? learner.counters() : learner.counters().minus(restoredCounts);
  }

  public void start(long nowNs) {
    log.onStart(nowNs);
    learner.start(nowNs, effects);
  }

  /** See {@link Learner#awaitModel}. */
  public void awaitModel(long updatesMade, long elapsedNs, long nowNs) {
    log.onAwaitModel(updatesMade, elapsedNs, nowNs);
    learner.awaitModel(updatesMade, elapsedNs, nowNs, effects);
  }

  /** Resumes from a state of {@link #save} or of {@link Learner#save}. */
  public void restore(StateReader saved, long nowNs) {
    log.onRestored(nowNs);
    learner.onRestored(saved, nowNs, effects);
    restoredCounts = learner.counters().snapshot();
    if (validation != null) {
      validation.restore(saved);
    }
  }

  /** Writes the learner's state, its validation curve and its best model. */
  public void save(StateWriter out, long nowNs) {
    learner.save(out, nowNs);
    validation.save(out);
  }

  /** Handles the step timer, and returns the number of updates that the step has completed. */
  public long step(long nowNs) {
    log.onStep(nowNs);
    long before = updates();
    pace.beginStep(before);
    learner.onStep(nowNs, effects);
    pace.endStep();
    return updates() - before;
  }

  /** Returns whether {@link #validate} should follow the latest step. */
  public boolean isValidationDue() {
    return validation.isDue(learner);
  }

  /** Validates on the next slice of rows. Under a plateau schedule, the last yields a vote. */
  public Optional<AnnealVote> validate() {
    return validation.advance(learner);
  }

  /** Returns the loss on all validation rows, for a run that pools the losses of its learners. */
  public double validationLoss() {
    return validation.lossOf(learner);
  }

  /**
   * Takes a periodic evaluation, by which early stopping alone selects the model.
   *
   * @return the evaluation, with the metrics that a user's algorithm has recorded since the last
   */
  public Evaluation onEvaluated(Evaluation evaluation) {
    validation.onEvaluated(learner, evaluation);
    List<MetricValue> recorded = new ArrayList<>();
    LearnerContext.of(learner.optimizer())
        .ifPresent(context ->
            context.takeRecentMeans((name, mean) -> recorded.add(new MetricValue(name, mean))));
    return evaluation.plus(recorded);
  }

  /** Returns the validation of the best model; absent without {@code run.keep-best}. */
  public ValidationPoint best() {
    return validation.best();
  }

  /** Passes on an anneal that the learner does not follow yet. */
  public void onAnneal(Anneal anneal, long nowNs) {
    if (anneal.isPresent() && !anneal.equals(learner.anneal())) {
      log.onAnneal(anneal, nowNs);
      learner.onAnneal(anneal);
    }
  }

  public void onGossipTick(long nowNs) {
    log.onGossipTick(nowNs);
    learner.onGossipTick(nowNs, effects);
  }

  /**
   * Delivers a frame, which is valid only during this call, and returns whether the frame has
   * completed the mixing of a push.
   */
  public boolean onFrame(FrameView frame, long nowNs) {
    log.onFrame(frame, nowNs);
    long mixed = learner.counters().get(LearnerCounter.PUSHES_MIXED);
    learner.onFrame(frame, nowNs, effects);
    return learner.counters().get(LearnerCounter.PUSHES_MIXED) > mixed;
  }

  public void onPushSent(Offer outcome, long nowNs) {
    log.onPushSent(outcome, nowNs);
    learner.onPushSent(outcome, nowNs, effects);
  }

  /** {@code live} is copied. */
  public void onPeersChanged(BitSet live, long nowNs) {
    log.onPeersChanged(live, nowNs);
    learner.onPeersChanged(live, nowNs, effects);
  }

  public void onPlan(GossipPlan plan, long nowNs) {
    log.onPlan(plan, nowNs);
    learner.onPlan(plan, nowNs, effects);
  }

  /** See {@link Learner#onStall}. */
  public void onStall(long stalledNs, long nowNs) {
    log.onStall(stalledNs, nowNs);
    learner.onStall(stalledNs);
  }

  public void stop(long nowNs) {
    log.onStop(nowNs);
    learner.stop(nowNs);
  }

  /** Completes the log after the learner has stopped, and records nothing further. */
  public void endLog() {
    InputLog ended = log;
    record(InputLog.NONE);
    ended.onEnd(learner);
  }

  /**
   * Lets the last model of a stopped learner compete, and then replaces it with the best one.
   *
   * @param hasMetTarget whether {@code run.until} has ended the run, and so selects the model
   */
  public void restoreBestModel(boolean hasMetTarget) {
    validation.end(learner, hasMetTarget);
  }

  /** Frees the copy of the model that a validation in progress holds. */
  public void abandonValidation() {
    CloseHelper.close(validation);
  }

  /** Frees the learner. The validation curve and the best model stay, for the next incarnation. */
  @Override
  public void close() {
    abandonValidation();
    learner.close();
  }
}
