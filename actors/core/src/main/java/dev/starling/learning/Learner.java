package dev.starling.learning;

import dev.starling.algorithm.Optimizer;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.exchange.MachineExchange;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.Wake;
import dev.starling.learning.mixing.FirstModels;
import dev.starling.learning.mixing.GossipProcess;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.ModelCheck;
import dev.starling.learning.mixing.ReturnSilence;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.settings.Anneal;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.params.TensorSpans;
import dev.starling.topology.ChangingTopology;
import dev.starling.topology.CurrentGraph;
import dev.starling.topology.Topology;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import java.util.BitSet;

/**
 * One learner as a pure state machine: it trains its model on its local data on one clock, pushes
 * the model to random peers on another, and mixes in the models it receives. It performs no I/O.
 * Its inputs are the {@code on…} methods, each with the host's time in nanoseconds, and it requests
 * side effects through {@link LearnerEffects}. The same inputs, times and seed give the same
 * effects in the same order, and the same θ. In the steady state an input allocates nothing.
 *
 * <p>Follows Mitra and Ulukus, "Scale-robust timely asynchronous decentralized learning" (arXiv
 * 2404.19749): an update is τ SGD steps; pushes to a uniformly drawn neighbour form a Poisson
 * process; the receiver sets θ ← (1−w)·θ + w·θ_p and N ← max(N, N_p), where N[k] is the newest
 * update of learner k that its model contains. The paper leaves open whether gossip may interleave
 * with the steps of an update; here it may, unless updates are configured as atomic. A push sent in
 * the middle of an update carries the completed steps under the old version.
 *
 * <p>Owns θ until {@link #close()}. Used by one thread.
 */
public final class Learner implements LearnerView, AutoCloseable {
  private static final String MODEL_DIVERGED = "the model is no longer finite and within its bound";
  private static final String MESSAGE_DIVERGED = "its outgoing message is no longer finite";

  private final int id;
  private final LearnerSettings settings;
  private final LearnerParts parts;
  private final ParameterVector theta;
  private final VersionVector versions;
  private final LearnerCounters counters;
  private final UpdateRateEstimator rates;
  private final ModelCheck check;
  private final UpdateProcess updates;
  private final UpdateTimer timer;
  private final GossipProcess gossip;
  private final LivePeers peers;
  private final ReturnSilence silence;
  private final GossipProtocol protocol;

  /** Null if the current model is evaluated. */
  private final ModelAverage average;

  /** Null unless the algorithm reads the time. */
  private final GossipMethod.ProgressListener algorithmClock;

  /** Null unless the graph changes. */
  private final CurrentGraph graph;

  private LearnerState state = LearnerState.CREATED;

  /** The latest {@link Optimizer#evaluatedModel}. */
  private ParameterVector chosen;

  /** The model of a stopped learner, which its host may overwrite with the best; null before. */
  private ParameterVector finalModel;

  /** Whether a completed update is waiting for its round to be mixed. */
  private boolean isInRound;

  /** The models that {@link #takeGossipedModels} has reported so far. */
  private long reportedModels;

  /**
   * Creates a learner with its initial model and its clocks stopped.
   *
   * @param id the learner's index in {@code topology}
   * @param task the learner's data and loss; the caller keeps ownership
   * @param seed the run's seed; with {@code id} and {@code incarnation} it determines all random
   *     streams
   * @param incarnation 0 at first; increases each time the learner restarts without its latest
   *     update count
   */
  public Learner(
      int id,
      LearnerSettings settings,
      LocalTask task,
      Topology topology,
      long seed,
      int incarnation) {
    this(id, settings, task, topology, seed, incarnation, new SharedParts());
  }

  /**
   * Creates one of many learners on a thread; the other parameters are those of the constructor
   * above.
   *
   * @param shared objects shared with the thread's other learners
   */
  public Learner(
      int id,
      LearnerSettings settings,
      LocalTask task,
      Topology topology,
      long seed,
      int incarnation,
      SharedParts shared) {
    this.id = id;
    this.settings = shared.like(settings);
    graph = topology instanceof ChangingTopology changing ? changing.follow() : null;
    parts =
        LearnerParts.assemble(
            id, this.settings, task, graph == null ? topology : graph, seed, incarnation, shared);
    // Cached from the parts to save one pointer load per access.
    theta = parts.theta();
    versions = parts.versions();
    counters = parts.counters();
    rates = parts.rates();
    check = parts.check();
    updates = parts.updates();
    timer = parts.timer();
    gossip = parts.gossip();
    peers = parts.peers();
    silence = parts.silence();
    protocol = parts.protocol();
    algorithmClock = parts.method().progress();
    chosen = theta;
    average = ModelAverage.of(this.settings, currentModel());
  }

  /** Starts both clocks. */
  public void start(long nowNs, LearnerEffects effects) {
    requireCreated();
    updates.start(nowNs);
    rates.start(nowNs, settings.updates().pace().updateRate());
    resume(nowNs, effects);
  }

  /**
   * Resumes from a state written by {@link #save}, with all times shifted to now. If the
   * incarnation is unchanged and no message was in flight, the learner is bit-identical to one that
   * never stopped. In a higher incarnation, the saved model's updates are attributed to the
   * previous one. {@link VersionVector#ownLost()} reports the updates lost in the restart once a
   * peer has been heard from.
   *
   * @throws IllegalArgumentException if the state has a different learner id, model shape or
   *     format, or a higher incarnation; the learner is then unusable
   */
  public void onRestored(StateReader saved, long nowNs, LearnerEffects effects) {
    requireCreated();
    parts.restore(saved, nowNs);
    reportedModels = gossipedModels();
    updates.onRestored(theta);
    resetAverage();

    state = activeState();
    protocol.onStart(state == LearnerState.FINISHED, nowNs, effects);
    if (state == LearnerState.RUNNING) {
      timer.resume(nowNs, effects);
    }
    protocol.resumeGossipClock(gossip, nowNs, effects);
  }

  /**
   * Advances the learner's elapsed time to the run's age, {@code elapsedNs}; call after {@link
   * #onRestored}. Otherwise a time-based schedule would give this learner an outdated, larger
   * learning rate, and it would pull every model toward its local data. Starts the {@link
   * ReturnSilence} of a new incarnation.
   */
  public void catchUpWithRun(long elapsedNs, long nowNs) {
    if (versions.isCatchingUp()) {
      silence.begin(elapsedNs - updates.elapsedNs(nowNs), nowNs);
    }
    continueAfterMove(elapsedNs, nowNs);
  }

  /**
   * Replaces {@link #catchUpWithRun} for a learner that has only paused to move. It keeps its
   * model, which holds progress that no peer has, and gossips at once.
   */
  public void continueAfterMove(long elapsedNs, long nowNs) {
    updates.startBy(nowNs - elapsedNs);
  }

  /** Advances a time-based schedule by time that the host has left out of its clock. */
  public void onStall(long stalledNs) {
    updates.skip(stalledNs);
  }

  /** Sets when a plateau schedule decays and training ends; replaces an earlier anneal. */
  public void onAnneal(Anneal anneal) {
    updates.onAnneal(anneal);
  }

  /**
   * Returns the anneal that the learner follows; {@link Anneal#NONE} until it has been given one.
   */
  public Anneal anneal() {
    return updates.anneal();
  }

  /** Returns the mean updates per learner, as this learner estimated them for its latest update. */
  public double meanUpdates() {
    return updates.meanUpdates();
  }

  /**
   * Takes the host's knowledge of the progress toward a shared limit, where that is further than
   * the learner's own estimate. A version vector cannot tell that progress once learners have
   * joined late, or have restarted without their state.
   */
  public void raiseMeanUpdates(long known) {
    updates.raiseMeanUpdates(known);
  }

  /** Returns the time since the run began, which a time-based schedule follows. */
  public long elapsedNs(long nowNs) {
    return updates.elapsedNs(nowNs);
  }

  /**
   * Restarts a learner that has no readable saved state. Its clocks start once it has received
   * complete models, whose mean replaces its own; see {@link FirstModels}. If none arrives within
   * {@value FirstModels#MAX_AWAIT_NS} ns, it starts from its own model, since it would wait forever
   * in a run where gossip has stopped. The learning-rate schedule and the limits continue from the
   * learner's last known progress.
   *
   * @param updatesMade updates made in earlier incarnations
   * @param elapsedNs time since the learner's run began
   */
  public void awaitModel(long updatesMade, long elapsedNs, long nowNs, LearnerEffects effects) {
    requireCreated();
    updates.startAfter(updatesMade, nowNs - elapsedNs);
    versions.beginCatchingUp();
    rates.start(nowNs, settings.updates().pace().updateRate());
    state = LearnerState.AWAITING_MODEL;
    effects.wakeAt(Wake.STEP, parts.firstModels().begin(nowNs));
    protocol.onModelLost(nowNs, effects);
  }

  /**
   * Writes the state that {@link #onRestored} needs; call between two inputs. Pushes and exchanges
   * in flight are not saved.
   */
  public void save(StateWriter out, long nowNs) {
    if (!state.isActive() && state != LearnerState.STOPPED) {
      throw new IllegalStateException("learner " + id + " is " + state + ": nothing to save");
    }
    parts.save(out, nowNs);
  }

  /** Handles the step timer: the next mini-batch is due, or the wait for a model has timed out. */
  public void onStep(long nowNs, LearnerEffects effects) {
    showTime(nowNs);
    if (state == LearnerState.AWAITING_MODEL) {
      endAwaiting(nowNs, effects);
      return;
    }
    boolean isFinished = state == LearnerState.FINISHED;
    if (state != LearnerState.RUNNING && !isFinished) {
      return;
    }
    if (!protocol.mayStep(isFinished, nowNs, effects) || isFinished) {
      return;
    }
    if (average != null) {
      average.beforeStep(currentModel());
    }
    check.forget();
    double loss = updates.step(theta, nowNs, effects);
    protocol.onStepped(nowNs, effects);
    boolean endsUpdate = check.isSane(loss) && updates.isUpdateComplete();
    if (endsUpdate) {
      updates.countUpdate(nowNs, effects);
      rates.onOwnUpdate(nowNs);
      // A device reports each loss at the next step, which the last has none of.
      loss = updates.isFinished() ? updates.awaitLoss(effects) : loss;
    }
    if (!check.isSane(loss)) {
      quarantine("the loss of a mini-batch is " + loss, nowNs, effects);
    } else if (endsUpdate) {
      endUpdate(nowNs, effects);
    }
  }

  /** Handles the gossip timer: the next push is due, or the protocol's own timeout has fired. */
  public void onGossipTick(long nowNs, LearnerEffects effects) {
    showTime(nowNs);
    if (protocol.keepsOwnTime()) {
      if (state != LearnerState.STOPPED && state != LearnerState.CLOSED && !isOut()) {
        protocol.onTick(nowNs, effects);
        endRound(nowNs, effects);
      }
      return;
    }
    if (!state.isActive() || !gossip.isArmed()) {
      return;
    }
    protocol.onTick(nowNs, effects);
    if (!silence.isActive(nowNs)) {
      boolean busy = protocol.isBusy();
      gossip.onTick(busy, nowNs);
      if (!busy) {
        turnToAPeer(nowNs, effects);
        if (timer.awaitsSilentPeers()) {
          // Copies of one model would pile up at a stalled peer, and then erase its own steps. The
          // next update or received model starts the clock again.
          gossip.disarm();
          return;
        }
      }
    }
    if (state.isActive()) {
      gossip.next(nowNs, effects);
    }
  }

  /** Handles a received frame, which is borrowed for the duration of this call. */
  public void onFrame(FrameView frame, long nowNs, LearnerEffects effects) {
    showTime(nowNs);
    if (refuses(frame)) {
      return;
    }
    if (MachineExchange.isMove(frame.kind())) {
      onMove(frame, nowNs, effects);
      return;
    }
    boolean isAwaiting = state == LearnerState.AWAITING_MODEL;
    boolean replacing =
        state == LearnerState.QUARANTINED || (isAwaiting && parts.firstModels().isEmpty());
    // If the learner already knew of peers, their progress during its absence shows in their
    // version counts.
    boolean knewNoPeer = versions.isCatchingUp() && versions.countHeard(learner -> true) == 1;
    boolean isOutdated = silence.isActive(nowNs);
    if (isOutdated) {
      parts.averaging().onReturned();
    }
    GossipProtocol.Mixed mixed = protocol.onFrame(frame, replacing, nowNs, effects);
    if (!replacing) {
      updates.onMixed(theta);
    }
    if (mixed == GossipProtocol.Mixed.NOTHING) {
      // The model is still incomplete, or the frame was rejected and counted.
      endRound(nowNs, effects);
      return;
    }
    if (knewNoPeer) {
      updates.catchUpWith(versions.medianOfOthers());
    }
    if (isAwaiting) {
      takeFirstModel(frame.source(), nowNs, effects);
    } else if (mixed == GossipProtocol.Mixed.REPLACEMENT) {
      restart(nowNs, effects);
    } else {
      if (isOutdated) {
        parts.averaging().discardBlock();
      }
      chooseModel();
      armGossip(nowNs, effects);
      if (state == LearnerState.RUNNING) {
        timer.onVersionsAdvanced(nowNs, effects);
      }
      endBlock(nowNs);
    }
  }

  /** Records the remaining network delay of the push about to be reported as sent; 0 if unknown. */
  public void noteTransit(long transitNs) {
    gossip.noteTransit(transitNs);
  }

  /** Reports the outcome of the last send request. Called exactly once per request. */
  public void onPushSent(Offer outcome, long nowNs, LearnerEffects effects) {
    showTime(nowNs);
    protocol.onSent(outcome, nowNs, effects);
    endRound(nowNs, effects);
    if (state == LearnerState.RUNNING) {
      timer.onPushSent(nowNs, effects);
    }
  }

  /** Replaces the set of reachable learners; {@code changed} is copied. */
  public void onPeersChanged(BitSet changed, long nowNs, LearnerEffects effects) {
    showTime(nowNs);
    if (peers.change(changed)) {
      updates.onPeersChanged();
    }
    protocol.onPeersChanged(peers, nowNs, effects);
    endRound(nowNs, effects);
    countHeard();
    armGossip(nowNs, effects);
  }

  /** Follows the node's controller from now on; {@link GossipPlan#NONE} ends that. */
  public void onPlan(GossipPlan plan, long nowNs, LearnerEffects effects) {
    peers.follow(plan);
    int updateLength = plan.isLocal() ? plan.updateLength() : 0;
    parts.averaging().followExchanges(updateLength, plan.neighbours().length);
    updates.follow(plan);
    gossip.follow(plan, nowNs, effects);
  }

  /** Stops the clocks. The model no longer changes, and every frame is rejected. */
  public void stop(long nowNs) {
    if (state != LearnerState.CLOSED) {
      protocol.abandonAll();
      state = LearnerState.STOPPED;
    }
  }

  @Override
  public int id() {
    return id;
  }

  @Override
  public LearnerState state() {
    return state;
  }

  /**
   * Returns θ, the model that is pushed and mixed. The learner keeps ownership; do not use it after
   * {@link #close()}.
   */
  @Override
  public ParameterVector parameters() {
    return theta;
  }

  @Override
  public TensorSpans tensors() {
    return parts.tensors();
  }

  /**
   * Returns the model to evaluate and save: the moving average of anchored or primal gossip,
   * otherwise θ or the vector that a user's algorithm has chosen, or its {@link ModelAverage} if
   * one is configured. Unlike θ, it includes personal tensors. Valid until the learner's next
   * input.
   */
  public ParameterVector model() {
    if (state == LearnerState.STOPPED && finalModel != null) {
      return finalModel;
    }
    ParameterVector model =
        updates.wholeModel(average == null ? currentModel() : average.model(currentModel()));
    finalModel = state == LearnerState.STOPPED ? model : null;
    return model;
  }

  /**
   * Returns whether a peer's model cannot replace the learner's state, which then outlasts a
   * graceful departure. Only a user's algorithm knows which part of its model is personal.
   */
  public boolean hasOwnState() {
    return algorithmClock != null || updates.hasPersonalTensors();
  }

  /** Asks a user's algorithm during an input, so that a failure of its code fails the learner. */
  private void chooseModel() {
    if (algorithmClock != null) {
      chosen = optimizer().evaluatedModel(theta);
    }
  }

  private ParameterVector currentModel() {
    return parts.averaging().model(chosen);
  }

  private void resetAverage() {
    chooseModel();
    if (average != null) {
      average.resetTo(currentModel());
    }
  }

  /** Returns the updates by which the moving average trails the pushed models; NaN without one. */
  public double anchorLagUpdates() {
    return parts.averaging().lagUpdates(settings.updates().stepsPerUpdate());
  }

  /** Returns the steps that anchored or primal gossip has not yet applied to θ; otherwise NaN. */
  public double pendingSteps() {
    return parts.averaging().pendingSteps();
  }

  /**
   * Whether θ passed its last divergence check and no step has been taken since. If so, its frames
   * need no check before they are sent.
   */
  @Override
  public boolean isKnownSane() {
    return check.isKnownSane();
  }

  /** Returns the version vector of θ, as a live view. */
  @Override
  public VersionVector versions() {
    return versions;
  }

  /** Returns the integral term I of the gossip-rate controller, piggybacked on each push. */
  @Override
  public double capacityIntegral() {
    return gossip.integral();
  }

  /**
   * Returns the last requested gossip rate λ, in pushes per second; 0 before the first decision.
   */
  public double gossipRate() {
    return gossip.gossipRate();
  }

  /** Returns the gossip process, which reports the achieved rate and the predicted staleness. */
  public GossipProcess gossip() {
    return gossip;
  }

  /**
   * Returns the sequence number of the last push or exchange started, with the incarnation in the
   * upper bits as in {@link Version}.
   */
  @Override
  public long pushSequence() {
    return protocol.sequence();
  }

  /** Returns the optimizer or algorithm that takes the learner's steps. */
  public Optimizer optimizer() {
    return parts.method().optimizer();
  }

  public GossipProtocol protocol() {
    return protocol;
  }

  /** Returns the number of the learner's own updates in θ, across all incarnations. */
  public long updatesMade() {
    return updates.updatesMade();
  }

  /**
   * Returns the peer that supplied the last model during a restart without state; −1 if none did.
   */
  public int modelDonor() {
    return parts.firstModels().donor();
  }

  /** Returns the number of models sent or mixed since the last call, for the node's controller. */
  public long takeGossipedModels() {
    long before = reportedModels;
    reportedModels = gossipedModels();
    return reportedModels - before;
  }

  private long gossipedModels() {
    return counters.get(LearnerCounter.PUSHES_SENT) + counters.get(LearnerCounter.PUSHES_MIXED);
  }

  public LearnerCounters counters() {
    return counters;
  }

  /**
   * Returns hashes of the learner's seeded random draws so far, for comparison with another run.
   */
  public SeededDraws draws() {
    return parts.draws();
  }

  /** Frees θ and all other native memory. Idempotent. */
  @Override
  public void close() {
    if (average != null && state != LearnerState.CLOSED) {
      average.close();
    }
    state = LearnerState.CLOSED;
    parts.close();
  }

  LearnerParts parts() {
    return parts;
  }

  UpdateProcess updates() {
    return updates;
  }

  UpdateRateEstimator rates() {
    return rates;
  }

  LivePeers peers() {
    return peers;
  }

  private void showTime(long nowNs) {
    if (graph != null) {
      graph.advanceTo(updates.updatesMade(), updates.elapsedNs(nowNs));
    }
    if (algorithmClock != null) {
      algorithmClock.onProgress(
          updates.elapsedNs(nowNs), updates.updatesMade() - Version.count(versions.own()));
    }
  }

  private void requireCreated() {
    if (state != LearnerState.CREATED) {
      throw new IllegalStateException("learner " + id + " is " + state + ", not CREATED");
    }
  }

  private void turnToAPeer(long nowNs, LearnerEffects effects) {
    int peer = peers.draw();
    if (peer < 0) {
      counters.increment(LearnerCounter.PUSHES_WITHOUT_PEER);
    } else if (!check.isSane()) {
      quarantine(MODEL_DIVERGED, nowNs, effects);
    } else {
      protocol.begin(peer, nowNs, effects);
    }
  }

  private void onMove(FrameView frame, long nowNs, LearnerEffects effects) {
    if (!state.isActive() || silence.isActive(nowNs)) {
      // The model is about to be replaced by one that has moved.
      return;
    }
    boolean isComplete = parts.moves().onFrame(frame, nowNs, effects);
    updates.onMixed(theta);
    if (isComplete) {
      armGossip(nowNs, effects);
      endBlock(nowNs);
    }
  }

  /** Ends the current block of primal gossip, which changes θ. */
  private void endBlock(long nowNs) {
    if (parts.averaging().hasBlocks()) {
      check.forget();
      updates.endBlock(theta, nowNs);
    }
  }

  private boolean refuses(FrameView frame) {
    if (state == LearnerState.STOPPED || state == LearnerState.CLOSED) {
      counters.increment(LearnerCounter.FRAMES_AFTER_STOP);
    } else if (frame.target() != id) {
      counters.increment(LearnerCounter.FRAMES_MISDIRECTED);
    } else if (isOut()) {
      counters.increment(LearnerCounter.FRAMES_IN_QUARANTINE);
    } else {
      return false;
    }
    return true;
  }

  /** Whether the learner has diverged and is configured not to restart from a peer's model. */
  private boolean isOut() {
    return state == LearnerState.QUARANTINED && !settings.divergence().restartsFromPush();
  }

  private void quarantine(String reason, long nowNs, LearnerEffects effects) {
    state = LearnerState.QUARANTINED;
    counters.increment(LearnerCounter.QUARANTINES);
    protocol.abandonAll();
    gossip.disarm();
    effects.quarantined("learner " + id + " has diverged: " + reason);
    isInRound = false;
    if (!isOut()) {
      protocol.onModelLost(nowNs, effects);
    }
  }

  /** Hands a completed update to the protocol, which may delay the next one for a round. */
  private void endUpdate(long nowNs, LearnerEffects effects) {
    isInRound = true;
    if (protocol.onUpdate(check, updates.isFinished(), nowNs, effects)) {
      continueIfMixed(nowNs, effects);
      protocol.advanceGossipClock(gossip, nowNs, effects);
    } else {
      quarantine(protocol.isBroken() ? MESSAGE_DIVERGED : MODEL_DIVERGED, nowNs, effects);
    }
  }

  /** Reacts to the protocol's state after an input: a diverged message, or the end of a round. */
  private void endRound(long nowNs, LearnerEffects effects) {
    // Sending may change θ too: push-sum keeps the rounding error of what it gives away.
    updates.onMixed(theta);
    if (protocol.isBroken()) {
      quarantine(MESSAGE_DIVERGED, nowNs, effects);
    }
    continueIfMixed(nowNs, effects);
  }

  /** Starts the next update if it was waiting for a round that has now ended. */
  private void continueIfMixed(long nowNs, LearnerEffects effects) {
    if (isInRound && !protocol.isWaiting()) {
      isInRound = false;
      nextUpdate(nowNs, effects);
    }
  }

  private void nextUpdate(long nowNs, LearnerEffects effects) {
    updates.onMixed(theta);
    chooseModel();
    if (average != null) {
      average.onUpdate(currentModel(), counters.get(LearnerCounter.EXCHANGES_COMPLETED));
    }
    state = activeState();
    if (state == LearnerState.RUNNING) {
      boolean waitsForPush = protocol.isSending() && !parts.averaging().hasBlocks();
      timer.next(waitsForPush, protocol.nextUpdateNs(nowNs), nowNs, effects);
    } else {
      endBlock(nowNs);
      protocol.onFinished(nowNs, effects);
    }
  }

  private void takeFirstModel(int source, long nowNs, LearnerEffects effects) {
    // The next model's version advances are divided by the number of origins known before it.
    countHeard();
    long deadlineNs = parts.firstModels().take(source, peers.count() - 1, nowNs);
    if (deadlineNs == nowNs) {
      endAwaiting(nowNs, effects);
    } else {
      effects.wakeAt(Wake.STEP, deadlineNs);
    }
  }

  private void endAwaiting(long nowNs, LearnerEffects effects) {
    parts.firstModels().end();
    if (parts.firstModels().isEmpty()) {
      resume(nowNs, effects);
    } else {
      restart(nowNs, effects);
    }
  }

  private void restart(long nowNs, LearnerEffects effects) {
    counters.increment(LearnerCounter.RESTARTS);
    countHeard();
    updates.reset();
    parts.averaging().resetTo(theta);
    resetAverage();
    resume(nowNs, effects);
  }

  private void resume(long nowNs, LearnerEffects effects) {
    state = activeState();
    protocol.onStart(state == LearnerState.FINISHED, nowNs, effects);
    if (state == LearnerState.RUNNING) {
      timer.begin(nowNs, effects);
    }
    armGossip(nowNs, effects);
  }

  private LearnerState activeState() {
    return updates.isFinished() ? LearnerState.FINISHED : LearnerState.RUNNING;
  }

  private void countHeard() {
    protocol.countHeard(rates, peers, versions);
  }

  private void armGossip(long nowNs, LearnerEffects effects) {
    if (state.isActive()) {
      protocol.armGossipClock(gossip, nowNs, effects);
    }
  }
}
