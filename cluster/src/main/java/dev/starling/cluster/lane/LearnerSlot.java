package dev.starling.cluster.lane;

import akka.actor.typed.ActorRef;
import dev.starling.actor.LearnerLane;
import dev.starling.actor.LearnerMessage;
import dev.starling.actor.StartingState;
import dev.starling.checkpoint.Checkpoint;
import dev.starling.checkpoint.DamagedCheckpointException;
import dev.starling.cluster.frames.FrameRun;
import dev.starling.cluster.frames.FrameSender;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerActivity;
import dev.starling.params.Device;
import dev.starling.run.InputLog;
import dev.starling.run.LearnerHost;
import dev.starling.timeline.Occupation;
import dev.starling.timeline.Span;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.agrona.concurrent.NanoClock;

/**
 * Gives a {@link LearnerHost} the clock and the link of its lane. A push starts immediately, inside
 * the tick that requested it, and continues in later duty cycles only under back-pressure from
 * Aeron.
 *
 * <p>Any input may run a user's model or algorithm, so an exception in one fails the run and goes
 * no further.
 */
final class LearnerSlot implements LearnerLane.Slot, LearnerEffects, FrameRun.Taker {
  private final ActorRef<LearnerMessage> self;
  private final LaneRun run;
  private final NanoClock clock;
  private final LaneClock laneClock;
  private final LaneLog log;
  private final LearnerHost host = new LearnerHost(this);
  private final int incarnation;
  private final SlotInitialState beginning;
  private final SlotPresence presence;
  private Learner learner;

  private FrameSender cursor;

  private boolean hasAllSteps;
  private boolean isAbsent;
  private boolean stepQueued;
  private boolean isClosed;
  private boolean hasFailed;

  /**
   * @param updates update count of the model in {@code state}
   * @param inputLog null if this learner's inputs are not recorded
   */
  LearnerSlot(
      Learner learner,
      int incarnation,
      StartingState state,
      long updates,
      ActorRef<LearnerMessage> self,
      LaneRun run,
      NanoClock clock,
      LaneClock laneClock,
      LaneLog log,
      FrameSender cursor,
      InputLog inputLog) {
    this.incarnation = incarnation;
    hasAllSteps = incarnation == 0 || state.hasAllSteps();
    beginning = new SlotInitialState(state, updates);
    presence = new SlotPresence(clock);

    this.self = self;
    this.run = run;
    this.clock = clock;
    this.laneClock = laneClock;
    this.log = log;
    take(learner, cursor, inputLog);
  }

  /** Returns the number of the learner's updates in its model, across all incarnations. */
  long updates() {
    return learner.state() == LearnerState.CREATED ? beginning.updates() : learner.updatesMade();
  }

  @Override
  public boolean isTaken() {
    return !isClosed;
  }

  @Override
  public CompletionStage<Void> saveAndLeave() {
    // After the run has ended, the final checkpoints have already been saved.
    boolean continuesElsewhere = presence.isRunning() && isSaveable();
    CompletionStage<Void> safe =
        continuesElsewhere
            ? run.checkpoints().saveLast(this)
            : CompletableFuture.completedFuture(null);
    int id = learner.id();
    long updates = updates();
    leave();
    return safe.thenRun(() -> run.onLeft(id, updates));
  }

  /** Returns whether the learner has a state that is worth saving. */
  boolean isSaveable() {
    return !hasFailed
        && (learner.state().isActive() || presence.stoppedActive())
        && !Device.hasLost(learner.parameters());
  }

  /**
   * Fails the run. The learner has stopped in the middle of an input, so only its model is valid.
   */
  void fail(Throwable fault) {
    hasFailed = true;
    run.fail(learner.id(), fault);
  }

  /**
   * Delivers a rare input. The frequent ones catch by themselves, so that they allocate nothing.
   */
  private void deliver(Runnable input) {
    try {
      if (!run.hasFailed()) {
        input.run();
      }
    } catch (Throwable fault) {
      fail(fault);
    }
  }

  /** See {@link LearnerImage#hasAllSteps}. */
  boolean hasAllSteps() {
    return hasAllSteps;
  }

  int incarnation() {
    return incarnation;
  }

  int learnerId() {
    return learner.id();
  }

  @Override
  public Learner learner() {
    return learner;
  }

  /** Returns whether the learner has diverged and not recovered. */
  boolean isQuarantined() {
    return presence.isOrStoppedAs(LearnerState.QUARANTINED, learner.state());
  }

  /** Returns whether the learner is waiting for a model, or was when the clocks stopped. */
  boolean isAwaitingModel() {
    return presence.isOrStoppedAs(LearnerState.AWAITING_MODEL, learner.state());
  }

  /**
   * Returns how long the learner has been present, up to the stop of the clocks; 0 before it
   * starts.
   */
  long presentNs() {
    return presence.presentNs();
  }

  /**
   * Returns the learner's activity from its start up to the stop of the clocks.
   *
   * @param laneBusy the lane's utilization; NaN if that is not meaningful
   */
  LearnerActivity activity(double laneBusy) {
    return LearnerActivity.of(
        learner.id(),
        host.countedHere(),
        presence.presentSeconds(),
        run.pacedRate(learner.id()),
        laneBusy,
        run.links().lostShare(learner.id()));
  }

  /** Starts a learner that joins by the run's churn schedule, unless it has already started. */
  void beginIfNew(StartingState itsState, BitSet known, long nowNs) {
    if (learner.state() == LearnerState.CREATED) {
      // A learner that has moved here with a checkpoint keeps it.
      boolean isRestored = beginning.isRestored();
      if (!isRestored) {
        beginning.changeTo(itsState);
      }
      // The caller has passed the peers on already, but a restore overwrites them.
      begin(isRestored ? known : null, nowNs);
    }
  }

  /**
   * Starts the learner's clocks from its initial state.
   *
   * @param known the reachable learners; null while all are reachable
   */
  void begin(BitSet known, long nowNs) {
    presence.begin();
    deliver(() -> start(known, nowNs));
  }

  private void start(BitSet known, long nowNs) {
    boolean isRestored = beginning.isRestored();
    if (!isRestored && known != null) {
      onPeersChanged(known, nowNs);
    }
    beginning.begin(host, run.sinceStartNs(nowNs), nowNs);
    if (isRestored && known != null) {
      onPeersChanged(known, nowNs);
    }
    if (isRestored) {
      run.onRestored(this);
    }
    if (run.link().choice().plan().hasEffect()) {
      onPlan(run.link().choice().plan(), nowNs);
    }
    settlePush();
  }

  void stopClocks(long nowNs) {
    presence.stop(learner.state());
    stopLearner(nowNs);
    run.learnerSlots().clearClocks(this);
  }

  LearnerHost host() {
    return host;
  }

  /** Gives the stopped learner its best model back. */
  void restoreBestModel(boolean hasMetTarget) {
    if (learner.state() == LearnerState.STOPPED) {
      // The recording ends with the model that its inputs lead to.
      host.endLog();
      run.evaluating(learner.id(), () -> host.restoreBestModel(hasMetTarget));
    }
  }

  /**
   * Closes a departing learner. One that {@link Learner#hasOwnState} may keep that for its return.
   */
  void markAbsent(boolean isGraceful, long nowNs) {
    if (isGraceful && learner.hasOwnState() && isSaveable()) {
      deliver(this::keepState);
    }
    isAbsent = true;
    hasAllSteps = false;
    closeLearner(nowNs);
  }

  private void keepState() {
    // The checkpoint serves if the learner moves or the run is resumed before the return.
    run.checkpoints().saveLast(this);
    try {
      beginning.changeTo(StartingState.of(Checkpoint.of(run.checkpoints().imageOf(this))::state));
    } catch (DamagedCheckpointException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Installs {@code fresh} as the rejoining learner, with its own sender and input log. */
  void replaceLearner(Learner fresh, FrameSender newCursor, InputLog newLog) {
    take(fresh, newCursor, newLog);
    isAbsent = false;
  }

  private void take(Learner fresh, FrameSender newCursor, InputLog newLog) {
    learner = fresh;
    cursor = newCursor;
    host.take(fresh);
    host.record(newLog);
  }

  void onPeersChanged(BitSet known, long nowNs) {
    deliver(() -> {
      host.onPeersChanged(known, nowNs);
      settlePush();
    });
  }

  /** Hands the node's plan to the learner, unless it has not started or has gone. */
  void onPlan(GossipPlan plan, long nowNs) {
    if (!isAbsent && learner.state() != LearnerState.CREATED) {
      deliver(() -> host.onPlan(plan, nowNs));
    }
  }

  /** Sets the learner's speed to {@code factor} times normal; paced clocks only. */
  void changeSpeed(double factor, boolean isPresent, long nowNs) {
    if (host.pace().change(factor, nowNs) && isPresent) {
      run.learnerSlots().wakeAt(this, Wake.STEP, host.pace().passesNs());
    }
  }

  @Override
  public void step() {
    // The actor's previous slot may have left a message behind.
    boolean isDue = stepQueued;
    stepQueued = false;
    if (isDue && !isClosed && !isAbsent && !run.hasFailed()) {
      try {
        trainBatch();
      } catch (Throwable fault) {
        fail(fault);
      }
    }
  }

  private void trainBatch() {
    long before = log.track().turnTo(Occupation.STEP, learner.id(), Span.NOBODY);
    long startNs = clock.nanoTime();
    long nowNs = laneClock.nanoTime();
    boolean awaited = learner.state() == LearnerState.AWAITING_MODEL;
    host.onAnneal(run.anneal(), nowNs);
    run.control().onUpdates(host.step(nowNs), learner.takeGossipedModels());
    settlePush();
    if (presence.isRunning()) {
      log.spendWithin(LaneCounter.STEP_NS, clock.nanoTime() - startNs);
    }
    log.track().turnBack(before);
    noteModel(awaited);
    if (host.isValidationDue()) {
      run.validate(this);
    }
  }

  /** See {@link Learner#onStall}. */
  void onStall(long stalledNs) {
    if (!isClosed && !isAbsent && presence.isRunning()) {
      host.onStall(stalledNs, laneClock.nanoTime());
    }
  }

  void onWake(Wake kind, long deadlineNs, long nowNs) {
    if (run.hasFailed()) {
      return;
    }
    if (kind == Wake.STEP) {
      queueStep();
      return;
    }
    log.addTickLateness(nowNs - deadlineNs);
    try {
      host.onGossipTick(nowNs);
      settlePush();
    } catch (Throwable fault) {
      fail(fault);
    }
  }

  @Override
  public int parameters() {
    return learner.parameters().length();
  }

  @Override
  public void onFrame(FrameView frame, long nowNs) {
    try {
      if (!run.hasFailed()) {
        mix(frame, nowNs);
      }
    } catch (Throwable fault) {
      fail(fault);
    }
  }

  private void mix(FrameView frame, long nowNs) {

    boolean awaited = learner.state() == LearnerState.AWAITING_MODEL;
    long before = log.track().turnTo(Occupation.MIX, learner.id(), frame.source());
    boolean isMixed = host.onFrame(frame, nowNs);
    log.track().turnBack(before);
    noteModel(awaited);
    if (isMixed) {
      run.links().onMixed(frame.source(), learner.id(), run.partTimeNs());
    }
    settlePush();
  }

  /** Reports the origin of the model if the learner has just stopped waiting for one. */
  private void noteModel(boolean awaited) {
    if (awaited && learner.state() != LearnerState.AWAITING_MODEL) {
      run.onModelAwaited(this);
    }
  }

  boolean isSending() {
    return cursor.isActive() && !run.hasFailed();
  }

  boolean isSendingRemotely() {
    return cursor.isActiveRemotely();
  }

  int continuePush() {
    if (run.hasFailed()) {
      return 0;
    }
    try {
      int frames = advance();
      settlePush();
      return frames;
    } catch (Throwable fault) {
      fail(fault);
      return 0;
    }
  }

  @Override
  public void leave() {
    if (!isClosed) {
      isClosed = true;
      run.membership().dismiss(this);
      if (!isAbsent) {
        closeLearner(laneClock.nanoTime());
      }
    }
  }

  /** Leaves, and wakes the actor, which would otherwise keep the run's data alive. */
  void evict() {
    leave();
    self.tell(LearnerMessage.Step.INSTANCE);
  }

  private void closeLearner(long nowNs) {
    try {
      // Stop first, so that the learner's incomplete pushes are counted as partial.
      stopLearner(nowNs);
      log.keep(learner.counters());
      log.add(LaneCounter.LEARNER_NS, presentNs());
      presence.end();
      host.endLog();
    } finally {
      try {
        host.close();
      } catch (Throwable fault) {
        fail(fault);
      }
    }
  }

  private void stopLearner(long nowNs) {
    if (learner.state() != LearnerState.STOPPED) {
      host.stop(nowNs);
    }
  }

  @Override
  public void push(int peer) {
    cursor.push(peer);
    sendNow();
  }

  @Override
  public void send(PeerMessage message) {
    cursor.send(message);
    sendNow();
  }

  private int advance() {
    long before = log.track().turnTo(Occupation.SEND, learner.id(), cursor.target());
    int frames = cursor.advance(Long.MAX_VALUE);
    log.track().turnBack(before);
    return frames;
  }

  /**
   * Sends immediately, unless other pushes are waiting; then sends after them in this duty cycle.
   */
  private void sendNow() {
    if (!run.learnerSlots().isSending()) {
      advance();
    }
    if (cursor.isActive()) {
      run.learnerSlots().addSending(this);
    }
  }

  @Override
  public void wakeAt(Wake kind, long deadlineNs) {
    if (kind == Wake.GOSSIP) {
      run.learnerSlots().wakeAt(this, kind, deadlineNs);
      return;
    }
    long nowNs = laneClock.nanoTime();
    long wakeNs =
        run.isPaced() ? host.pace().passesAt(deadlineNs, host.updates(), nowNs) : deadlineNs;
    if (wakeNs <= nowNs) {
      run.learnerSlots().clear(this, Wake.STEP);
      queueStep();
    } else {
      run.learnerSlots().wakeAt(this, kind, wakeNs);
    }
  }

  @Override
  public void record(Measure measure, double value) {
    log.record(measure, value, host.pace().stretchNs());
  }

  @Override
  public void quarantined(String reason) {
    run.noteQuarantine(learner.id(), reason);
  }

  /** Queues at most one step message; a second would start a second chain of steps. */
  private void queueStep() {
    if (!stepQueued) {
      stepQueued = true;
      self.tell(LearnerMessage.Step.INSTANCE);
    }
  }

  /**
   * Tells the learner the outcome of a push that ended during the last input or duty cycle. The
   * learner may have finished after any of these: a synchronous learner finishes when it mixes its
   * last neighbour's model.
   */
  private void settlePush() {
    // An outcome may trigger the next message, which may complete immediately.
    while (cursor.hasOutcome()) {
      Offer outcome = cursor.takeOutcome();
      if (outcome == Offer.SENT) {
        learner.noteTransit(cursor.transitNs());
      }
      if (outcome == Offer.SENT && cursor.isPush()) {
        run.links().onSent(learner.id(), cursor.target());
      }
      host.onPushSent(outcome, laneClock.nanoTime());
    }
    run.noteProgress(this);
  }
}
