package dev.starling.cluster.lane;

import akka.actor.typed.ActorRef;
import dev.starling.actor.LearnerMessage;
import dev.starling.actor.StartingState;
import dev.starling.baseline.Fingerprint;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.frames.EgressLimit;
import dev.starling.cluster.frames.FrameRun;
import dev.starling.cluster.frames.FrameSender;
import dev.starling.cluster.frames.FrameWatch;
import dev.starling.cluster.frames.InjectedFaults;
import dev.starling.cluster.frames.LaneExchanges;
import dev.starling.cluster.frames.LaneLink;
import dev.starling.cluster.frames.VersionLimits;
import dev.starling.cluster.measure.ConsensusSample;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.cluster.seal.RunSeal;
import dev.starling.data.DataSet;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LinkLog;
import dev.starling.measure.StalenessGrid;
import dev.starling.model.Evaluation;
import dev.starling.params.Device;
import dev.starling.run.FinalScores;
import dev.starling.run.InputLog;
import dev.starling.run.LearnerHost;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import dev.starling.timeline.Occupation;
import dev.starling.timeline.Span;
import dev.starling.version.Origins;
import dev.starling.wire.FrameWriter;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.NanoClock;

/**
 * One lane's state for a run: its slots, their shared workspace, and their measurements. Used by
 * the lane's thread.
 */
public final class LaneRun implements FrameRun, AutoCloseable {
  private static final double NS_PER_MILLISECOND = 1e6;

  /** More than one round of ticks produces, so that mixing keeps up with sending. */
  private static final int MAX_PUSHES_PER_POLL = 8;

  private final PreparedRun prepared;
  private final NanoClock clock;
  private final LaneClock laneClock;
  private final LaneLog log;
  private final Workspace workspace;
  private final FinalScores finalScores;
  private final SlotTable slots;
  private final LaneMembership membership;
  private final LaneCheckpoints checkpoints;
  private final LaneReturns returns;
  private final LaneControl control;
  private final BitSet finished = new BitSet();
  private final FrameWatch watch;
  private Function<Learner, FrameSender> cursors;

  /** The reachable learners; null while all are reachable. */
  private BitSet known;

  private boolean begun;
  private boolean hasPlanned;
  private long startNs;

  /** The part of {@link LaneClock#stalledNs} that is in the run's elapsed time, or precedes it. */
  private long countedStallNs;

  private long machineStartNs;
  private long machineStopNs;
  private double busyShareAtStop = Double.NaN;
  private boolean stopped;
  private boolean hasFailed;
  private boolean canEvaluate = true;
  private long nextGridIndex;
  private StalenessGrid grid;

  LaneRun(
      PreparedRun prepared,
      int lanes,
      NanoClock clock,
      LaneClock laneClock,
      LaneLog log,
      FrameWatch watch) {
    this.prepared = prepared;
    this.clock = clock;
    this.laneClock = laneClock;
    this.log = log;
    this.watch = watch;
    workspace = prepared.assembly().newNodeWorkspace();
    finalScores = new FinalScores(prepared.assembly());
    slots = new SlotTable(prepared.description().learners(), lanes, laneClock);
    membership = new LaneMembership(slots);
    control = new LaneControl(prepared, prepared.assembly().sentParameters(workspace), slots, log);
    know(prepared.liveAtFirst());
    checkpoints = new LaneCheckpoints(prepared, this, clock, log);
    returns = new LaneReturns(prepared, this);
  }

  /** Rethrows a fault of the JVM or the transport. Any other may come from a user's code. */
  static void rethrowIfOfNode(Throwable fault) {
    if (fault instanceof OutOfMemoryError || fault instanceof InternalError) {
      throw (Error) fault;
    }
    if (fault instanceof DataPlaneException broken) {
      throw broken;
    }
  }

  /** Fails the run. The lane's learners take no further input, and keep their models. */
  void fail(int learner, Throwable fault) {
    rethrowIfOfNode(fault);
    hasFailed = true;
    prepared.listener().onFailed(learner, fault);
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** Returns false once an evaluation has failed, since each further one might hang as long. */
  boolean canEvaluate() {
    return canEvaluate;
  }

  /** Runs an action that evaluates a learner's model, unless an earlier one has failed. */
  void evaluating(int learner, Runnable action) {
    try {
      if (canEvaluate) {
        action.run();
      }
    } catch (Throwable fault) {
      canEvaluate = false;
      fail(learner, fault);
    }
  }

  LaneCheckpoints checkpoints() {
    return checkpoints;
  }

  /** Returns the time on the lane's clock. */
  long laneTimeNs() {
    return laneClock.nanoTime();
  }

  @Override
  public LearnerSlot takerOf(int learner) {
    return slots.get(learner);
  }

  private Learner learnerOf(int learner) {
    LearnerSlot slot = slots.get(learner);
    return slot == null ? null : slot.learner();
  }

  @Override
  public LaneExchanges exchanges() {
    return control.exchanges();
  }

  SlotTable learnerSlots() {
    return slots;
  }

  LaneMembership membership() {
    return membership;
  }

  boolean isPaced() {
    return prepared.description().clock().isPaced();
  }

  @Override
  public long key() {
    return prepared.key();
  }

  @Override
  public double parameterBound() {
    return prepared.description().divergence().parameterBound();
  }

  @Override
  public long maxBytesPerPoll() {
    long pushBytes =
        FrameWriter.versionFrameBytes(prepared.assembly().origins().count())
            + FrameWriter.headerBytes()
            + (long) workspace.parameters() * Float.BYTES;
    return MAX_PUSHES_PER_POLL * pushBytes;
  }

  @Override
  public InjectedFaults faults() {
    return prepared.faults();
  }

  LearnerSlot take(
      int learner,
      int incarnation,
      StartingState asked,
      ActorRef<LearnerMessage> self,
      DataPlane plane,
      Directory directory,
      int lane) {
    StartingState state = asked;
    long updates = asked.knownUpdates();
    if (asked.isSaved()) {
      try {
        updates = updatesIn(asked, learner, incarnation);
      } catch (IllegalArgumentException unfit) {
        prepared.listener().onUnfit(learner, unfit.getMessage());
        state = asked.withoutSaved();
      }
    }
    finished.clear(learner);
    Learner built =
        state.hasAllSteps()
            ? prepared.assembly().newMovedLearner(learner, incarnation, workspace)
            : prepared.assembly().newLearner(learner, incarnation, workspace);
    reportIfStepsAreRefused(learner, incarnation, state.hasAllSteps());
    cursors = fresh -> new FrameSender(fresh, plane, directory, lane, this, log, clock);
    if (exchanges() == null && prepared.description().gossip().control().exchanges()) {
      control.exchangeThrough(
          new LaneExchanges(
              this,
              this::learnerOf,
              peer -> plane.streamTo(directory.nodeOf(peer), peer, lane),
              log,
              clock,
              laneClock,
              prepared.description().seed()));
    }
    control.onLearnersChanged(known);
    boolean isPresent = prepared.liveAtFirst().get(learner);
    LearnerSlot slot;
    try {

      slot =
          new LearnerSlot(
              built,
              incarnation,
              state,
              updates,
              self,
              this,
              clock,
              laneClock,
              log,
              cursors.apply(built),
              state.isSaved() ? null : logOf(built, incarnation));
      slot.host().validateOn(prepared.assembly(), workspace);
      if (!state.isSaved()) {
        slot.host().validateInitialModel();
      }
      membership.admit(slot, isPresent);
    } catch (RuntimeException fault) {
      built.close();
      throw fault;
    }
    if (begun && isPresent) {
      slot.begin(known, laneClock.nanoTime());
    }
    return slot;
  }

  /**
   * Returns the update count of a saved state by restoring it into a throwaway learner. An
   * incompatible state is thus detected before the model's origin is reported.
   *
   * @throws IllegalArgumentException if the state is incompatible with the learner
   */
  private long updatesIn(StartingState state, int learner, int incarnation) {
    Learner throwaway = prepared.assembly().newLearner(learner, incarnation, workspace);
    try (LearnerHost trial = new LearnerHost(NoEffects.INSTANCE)) {
      trial.take(throwaway);
      trial.validateOn(prepared.assembly(), workspace);
      trial.restore(state.saved().get(), laneClock.nanoTime());
      return trial.learner().updatesMade();
    }
  }

  /** Starts the clocks of all learners. Learners that take a slot later start immediately. */
  void begin() {
    if (!begun) {
      begun = true;
      membership.forEach(this::openPrivacyAccount);
      grid = prepared.grid();
      machineStartNs = clock.nanoTime();
      log.startTimes(machineStartNs);
      // On a node that joins mid-run, the grid has already been running for a while.
      nextGridIndex = grid.firstIndexFrom(machineStartNs);
      long nowNs = laneClock.nanoTime();
      startNs = nowNs - (machineStartNs - grid.timeNs(0));
      countedStallNs = laneClock.stalledNs();
      slots.forEach(slot -> slot.begin(known, nowNs));
      checkpoints.begin();
    }
  }

  private void openPrivacyAccount(LearnerSlot slot) {
    if (slot.incarnation() == 0) {
      prepared.assembly().privacyPlans().ifPresent(plans -> plans.openAccount(slot.learnerId()));
    }
  }

  /** Applies joins, departures and speed changes, and sets the reachable peers to {@code known}. */
  void change(List<LearnerChange> changes, BitSet known) {
    know(known);
    membership.apply(changes, known, this, laneClock.nanoTime());
  }

  private void know(BitSet reachable) {
    known = reachable.cardinality() == prepared.description().learners() ? null : reachable;
    control.onLearnersChanged(known);
  }

  /**
   * Gives a joining learner's slot a new learner, unless the current one has never been started.
   */
  void renew(LearnerSlot slot, int incarnation) {
    int learner = slot.learnerId();
    finished.clear(learner);
    if (slot.learner().state() != LearnerState.CREATED) {
      Learner fresh = prepared.assembly().newLearner(learner, incarnation, workspace);
      slot.replaceLearner(fresh, cursors.apply(fresh), logOf(fresh, incarnation));
      reportIfStepsAreRefused(learner, incarnation, false);
    }
  }

  private void reportIfStepsAreRefused(int learner, int incarnation, boolean isMoved) {
    prepared
        .assembly()
        .privacyRefusalOf(learner, incarnation, isMoved)
        .ifPresent(reason -> prepared.listener().onStepsRefused(learner, reason));
  }

  private InputLog logOf(Learner fresh, int incarnation) {
    return prepared.inputLogs().of(fresh, incarnation).orElse(null);
  }

  /**
   * Converts {@code nowNs} on this lane's clock to time since the run started. Returns 0 before
   * this lane starts, when lanes that started earlier may already push to it.
   */
  long sinceStartNs(long nowNs) {
    return begun ? nowNs - startNs : 0;
  }

  /**
   * Returns the machine's time since this part of the run started, which the metrics use too.
   * Unlike the lane's time, it includes stalls.
   */
  long partTimeNs() {
    return begun ? grid.elapsedNs(machineStartNs) + elapsedNs() : 0;
  }

  /**
   * Adds the lane's stalls to the elapsed time of a run with a time limit, about once per
   * thousandth of that limit. The run ends by the machine's time, so on a busy core a schedule by
   * the lane's time would end at a high learning rate.
   */
  void countStalls() {
    double limitSeconds = prepared.description().limits().seconds();
    long stalledNs = laneClock.stalledNs() - countedStallNs;
    if (begun && !stopped && limitSeconds > 0 && stalledNs >= limitSeconds * NS_PER_MILLISECOND) {
      countedStallNs += stalledNs;
      startNs -= stalledNs;
      slots.forEach(slot -> slot.onStall(stalledNs));
    }
  }

  LaneControl control() {
    return control;
  }

  /** Lets the node's controller act, if the run has one and the clocks are running. */
  void pollControl(DataPlane plane, Directory directory, int lane) {
    if (begun && !stopped && prepared.description().gossip().control().isOn()) {
      control.poll(plane, directory, lane, laneClock.cycleStartNs(), laneClock.nanoTime());
    } else if (begun && !stopped && !hasPlanned) {
      hasPlanned = true;
      if (prepared.description().holdsPacedLearnersBack()
          && prepared.description().clock().lead() > 0
          && spansMachines(plane, directory)) {
        slots.forEach(slot -> slot.onPlan(GossipPlan.HOLD_BACK, laneClock.nanoTime()));
      }
    }
  }

  private static boolean spansMachines(DataPlane plane, Directory directory) {
    return IntStream.of(directory.nodeByLearner())
            .filter(node -> node != Directory.UNKNOWN)
            .map(plane::machineOf)
            .distinct()
            .count()
        > 1;
  }

  @Override
  public LaneLink link() {
    return control.link();
  }

  @Override
  public LinkLog links() {
    return prepared.links();
  }

  /** Returns the target updates per second of a learner's paced clock; NaN with natural clocks. */
  double pacedRate(int learner) {
    RunDescription run = prepared.description();
    return run.clock().isPaced()
        ? run.clock().updateRate() * run.clock().speedOf(learner, run.learners())
        : Double.NaN;
  }

  /** Returns the lane's utilization between its start and its stop; NaN with natural clocks. */
  double busyShare() {
    if (stopped) {
      return busyShareAtStop;
    }
    return prepared.description().clock().isPaced()
        ? (double) log.busyNs() / elapsedNs()
        : Double.NaN;
  }

  /** Returns the time for which this lane's clocks have run; 0 before they start. */
  long elapsedNs() {
    return begun ? (stopped ? machineStopNs : clock.nanoTime()) - machineStartNs : 0;
  }

  /** Stops all clocks; afterwards no θ changes. */
  void stopClocks() {
    prepared.endMeasuring();
    busyShareAtStop = busyShare();
    machineStopNs = clock.nanoTime();
    log.stopTimes(LaneCounter.CHORES_NS, machineStopNs);
    stopped = true;
    checkpoints.stop();
    long nowNs = laneClock.nanoTime();
    slots.forEach(slot -> slot.stopClocks(nowNs));
    // The final models then outlast a worker that dies in their evaluation.
    slots.forEach(slot -> keepsModel(slot.learner()));
  }

  /** Fetches a model from its device, and fails the run if it has ended with that. */
  boolean keepsModel(Learner learner) {
    if (learner.state() == LearnerState.CLOSED || Device.fetch(learner.model())) {
      return true;
    }
    if (!hasFailed) {
      fail(learner.id(), new IllegalStateException("the worker that held its model has ended"));
    }
    return false;
  }

  /**
   * Returns when the next row of the staleness grid is due; {@code Long.MAX_VALUE} if not
   * measuring.
   */
  long nextRowNs() {
    return grid == null || !prepared.isMeasuring() ? Long.MAX_VALUE : grid.timeNs(nextGridIndex);
  }

  /** Records every learner's versions for the row that is due. */
  void recordRow() {
    long index = nextGridIndex++;
    slots.forEach(slot ->
        grid.record(slot.learnerId(), index, slot.learner().versions(), slot.isAwaitingModel()));
  }

  void noteProgress(LearnerSlot slot) {
    if (slot.learner().state() == LearnerState.FINISHED && !finished.get(slot.learnerId())) {
      finished.set(slot.learnerId());
      prepared.endMeasuring();
      prepared.listener().onFinished(slot.learnerId());
    }
  }

  /** Reports a learner whose actor has stopped. Any thread may call this. */
  void onLeft(int learner, long updates) {
    prepared.listener().onLeft(learner, updates);
  }

  /** Serializes a learner for another node. A state that is too large stays behind. */
  LearnerImage imageOf(LearnerSlot slot) {
    try {
      if (slot.isSaveable()) {
        return LearnerImage.of(slot.updates(), slot.hasAllSteps(), checkpoints.imageOf(slot));
      }
    } catch (IllegalStateException | OutOfMemoryError tooLarge) {
      prepared.listener().onUnfit(slot.learnerId(), "it cannot move: " + tooLarge.getMessage());
    } catch (RuntimeException | Error fault) {
      slot.fail(fault);
    }
    return LearnerImage.withoutModel(slot.updates());
  }

  void noteQuarantine(int learner, String reason) {
    prepared.listener().onQuarantined(learner, reason);
  }

  /** Reports a learner that has stopped waiting and resumes with a peer's model or a fresh one. */
  void onModelAwaited(LearnerSlot slot) {
    int donor = slot.learner().modelDonor();
    if (donor == ResumedLearner.NOBODY) {
      log.add(LaneCounter.MODELS_AWAITED_IN_VAIN, 1);
      returns.note(slot, ModelOrigin.FRESH, donor);
      prepared.listener().onFreshModel(slot.learnerId());
    } else {
      returns.note(slot, ModelOrigin.PUSH, donor);
    }
  }

  /**
   * Evaluates one learner on a data set; a lane runs one evaluation at a time between two tasks.
   * Returns NaN for a pipeline stage, which cannot predict on its own, and if the evaluation fails.
   */
  Evaluation evaluate(Learner learner, DataSet part) {
    return timed(
        learner,
        () -> workspace.evaluate(learner.model(), prepared.assembly().partOf(learner.id(), part)));
  }

  /** Like {@link #evaluate}, for a model that no longer changes. */
  Evaluation evaluateFinal(Learner learner, DataSet part) {
    return timed(
        learner,
        () ->
            finalScores.score(
                finalScores.passOf(learner.id(), Fingerprint.of(learner.model()), part),
                workspace,
                learner::model));
  }

  FinalScores finalScores() {
    return finalScores;
  }

  private Evaluation timed(Learner learner, Supplier<Evaluation> scores) {
    Evaluation[] evaluation = {Evaluation.NONE};
    if (prepared.description().isStaged()) {
      return evaluation[0];
    }
    long before = log.track().turnTo(Occupation.EVALUATE, learner.id(), Span.NOBODY);
    long startNs = clock.nanoTime();
    evaluating(learner.id(), () -> evaluation[0] = scores.get());
    log.spendWithin(LaneCounter.EVALUATION_NS, clock.nanoTime() - startNs);
    log.track().turnBack(before);
    // This may be the run's last event, and another lane may begin the next run first.
    log.track().flush();
    return evaluation[0];
  }

  /** Runs the next slice of a learner's validation, and reports any vote. */
  void validate(LearnerSlot slot) {
    long before = log.track().turnTo(Occupation.EVALUATE, slot.learnerId(), Span.NOBODY);
    long startNs = clock.nanoTime();
    evaluating(
        slot.learnerId(), () -> slot.host().validate().ifPresent(prepared.listener()::onVoted));
    long spentNs = clock.nanoTime() - startNs;
    log.spendWithin(LaneCounter.EVALUATION_NS, spentNs);
    log.add(LaneCounter.VALIDATION_NS, spentNs);
    log.track().turnBack(before);
  }

  Anneal anneal() {
    return prepared.anneal();
  }

  /** Returns whether the rows are those of the learning curve, by which early stopping selects. */
  boolean isOfCurve(DataSet part) {
    return part.equals(prepared.assembly().curvePart())
        || !part.equals(prepared.assembly().data().test());
  }

  boolean hasStopped() {
    return stopped;
  }

  @Override
  public EgressLimit egress() {
    return prepared.egress();
  }

  @Override
  public RunSeal seal() {
    return prepared.seal();
  }

  @Override
  public Origins origins() {
    return prepared.assembly().origins();
  }

  @Override
  public VersionLimits limits() {
    return prepared.limits();
  }

  @Override
  public FrameWatch watch() {
    return watch;
  }

  ConsensusSample newConsensusSample() {
    RunDescription run = prepared.description();
    return new ConsensusSample(workspace.parameters(), run.stages(), run.seed());
  }

  /** Returns the learners that have a slot, in ascending order of id. */
  List<Learner> learners() {
    return slots.taken().stream().map(LearnerSlot::learner).toList();
  }

  /** Reports a learner that was restored from a checkpoint. */
  void onRestored(LearnerSlot slot) {
    if (slot.incarnation() > prepared.description().checkpoints().firstIncarnation()) {
      // The learner's previous host has already counted the restored counter values.
      log.forget(slot.learner().counters());
    }
    returns.note(slot, ModelOrigin.CHECKPOINT, ResumedLearner.NOBODY);
    noteProgress(slot);
  }

  @Override
  public void close() {
    membership.forEach(LearnerSlot::evict);
    if (exchanges() != null) {
      exchanges().close();
    }
    try {
      workspace.close();
    } catch (Throwable fault) {
      // The next run must not fail for this one's model.
      fail(0, fault);
    }
  }

  /** No-op effects, for a learner that is only inspected and then closed. */
  enum NoEffects implements LearnerEffects {
    INSTANCE;

    @Override
    public void push(int peer) {}

    @Override
    public void send(PeerMessage message) {}

    @Override
    public void wakeAt(Wake kind, long deadlineNs) {}

    @Override
    public void record(Measure measure, double value) {}

    @Override
    public void quarantined(String reason) {}
  }
}
