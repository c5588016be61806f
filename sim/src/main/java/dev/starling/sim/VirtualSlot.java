package dev.starling.sim;

import dev.starling.algorithm.registry.LearnerContext;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;
import dev.starling.measure.LearnerActivity;
import dev.starling.params.StateReader;
import dev.starling.random.RandomStream;
import dev.starling.run.InputLog;
import dev.starling.run.LearnerHost;
import dev.starling.run.LearnerPace;
import java.util.BitSet;

/**
 * The simulator's slot for one learner id, across incarnations. It gives a {@link LearnerHost} the
 * virtual clock and network. Used by one thread.
 *
 * <p>A natural clock wakes the learner when its mini-batch would be finished: step time divided by
 * speed after it began. A paced clock has its own schedule, which {@link LearnerPace} stretches.
 */
final class VirtualSlot implements LearnerEffects {
  private static final int NOBODY = -1;
  private static final double NS_PER_SECOND = 1e9;

  private final int id;
  private final VirtualCluster cluster;
  private final boolean paced;
  private final double stepNs;
  private final double stepJitter;
  private final RandomStream stepTimes;
  private final LearnerHost host = new LearnerHost(this);
  private final LearnerPace pace = host.pace();

  private Learner learner;

  /** Records all incarnations; null for most learners. */
  private InputLog log;

  private LearnerState state;
  private LearnerState stateBeforeStop;
  private int incarnation;

  /** On a machine: whether the due mini-batch still has to queue for its thread. */
  private boolean needsThread;

  private int asked = NOBODY;
  private PeerMessage message;
  private long newestVersion;
  private int pushTarget = NOBODY;
  private long placedNs;

  private long lastMixedNs;
  private long updatesMadeBefore;

  /**
   * Creates an empty slot.
   *
   * @param stepNs natural clocks only: mean time of a mini-batch at speed 1
   */
  VirtualSlot(
      int id,
      VirtualCluster cluster,
      boolean paced,
      double stepNs,
      double stepJitter,
      RandomStream stepTimes) {
    this.id = id;
    this.cluster = cluster;
    this.paced = paced;
    this.stepNs = stepNs;
    this.stepJitter = stepJitter;
    this.stepTimes = stepTimes;
  }

  int id() {
    return id;
  }

  /** Returns the current learner; null while it is absent. */
  Learner learner() {
    return learner;
  }

  boolean isAbsent() {
    return learner == null;
  }

  int incarnation() {
    return incarnation;
  }

  /** Returns when the learner last mixed a whole push; 0 if it never has. */
  long lastMixedNs() {
    return lastMixedNs;
  }

  /** Returns the updates in the learner's model when it last departed. */
  long updatesMadeBefore() {
    return updatesMadeBefore;
  }

  /** Returns the learner's highest version over all its incarnations. */
  long newestVersion() {
    return learner == null ? newestVersion : learner.versions().own();
  }

  /** Records the learner's inputs and effects from now on. */
  void record(InputLog to) {
    log = to;
    host.record(to);
  }

  /** Touches this slot's fields for {@link dev.starling.learning.LearnerPrefetcher}. */
  long prefetch() {
    return id + lastMixedNs + asked + pace.passesNs() + (host.isRecorded() ? 1 : 0);
  }

  boolean isRecorded() {
    return log != null;
  }

  void occupy(Learner fresh) {
    learner = fresh;
    LearnerContext.of(fresh.optimizer())
        .ifPresent(context -> context.sendMetricsTo(cluster::onMetric));
    placedNs = cluster.nowNs();
    host.take(fresh);
    host.record(log);
    incarnation++;
    state = fresh.state();
  }

  /** Returns the activity of the current incarnation. */
  LearnerActivity activity(double updateRate) {
    return LearnerActivity.of(
        id,
        host.countedHere(),
        (cluster.nowNs() - placedNs) / NS_PER_SECOND,
        paced ? updateRate : Double.NaN,
        Double.NaN,
        cluster.links().lostShare(id));
  }

  void start(long nowNs) {
    host.start(nowNs);
    noteState();
  }

  /** Restarts the learner without a model; it waits for a push. */
  void awaitModel(long nowNs) {
    host.awaitModel(0, nowNs, nowNs);
    noteState();
  }

  /** Restarts the learner from a checkpoint. */
  void restore(StateReader saved, long nowNs) {
    host.restore(saved, nowNs);
    learner.catchUpWithRun(nowNs, nowNs);

    noteState();
  }

  /** Stops and closes the learner, and returns its counts. */
  LearnerCounters vacate(long nowNs) {
    stop(nowNs);
    newestVersion = learner.versions().own();
    updatesMadeBefore = learner.updatesMade();
    LearnerCounters counters = learner.counters().snapshot();
    try {
      host.endLog();
    } finally {
      // A validation in progress has its own copy of the model, and goes on after a return.
      learner.close();
    }
    learner = null;
    asked = NOBODY;
    message = null;
    return counters;
  }

  /** Stops the learner's clocks but keeps it. */
  void stop(long nowNs) {
    stateBeforeStop = state;
    host.stop(nowNs);
    noteState();
  }

  LearnerState stateBeforeStop() {
    return stateBeforeStop;
  }

  void onStep(long nowNs) {
    if (needsThread) {
      needsThread = false;
      pace.passAt(cluster.machines().of(id).compute(id, stepTimeNs(), nowNs));
      cluster.wakeAt(id, Wake.STEP, pace.passesNs());
      return;
    }
    long updates = host.step(nowNs);
    noteState();
    cluster.onStepped(this);
    if (cluster.machines() != null) {
      cluster.machines().onUpdates(id, updates, nowNs);
    }
  }

  LearnerHost host() {
    return host;
  }

  void onPlan(GossipPlan plan, long nowNs) {
    host.onPlan(plan, nowNs);
  }

  void onGossipTick(long nowNs) {
    host.onGossipTick(nowNs);
    noteState();
  }

  /** Returns whether the frame completed the mixing of a push. */
  boolean onFrame(FrameView frame, long nowNs) {
    boolean isMixed = host.onFrame(frame, nowNs);
    if (isMixed) {
      lastMixedNs = nowNs;
      cluster.links().onMixed(frame.source(), id, nowNs);
    }
    noteState();
    return isMixed;
  }

  void onSent(Offer outcome, long nowNs) {
    if (outcome == Offer.SENT && pushTarget != NOBODY) {
      cluster.links().onSent(id, pushTarget);
    }
    pushTarget = NOBODY;
    host.onPushSent(outcome, nowNs);
    noteState();
  }

  void onPeersChanged(BitSet live, long nowNs) {
    host.onPeersChanged(live, nowNs);
    noteState();
  }

  /** Returns and clears the peer of the pending push; −1 if there is none. */
  int takeAsked() {
    int peer = asked;
    asked = NOBODY;
    pushTarget = peer == NOBODY ? pushTarget : peer;
    return peer;
  }

  /** Returns and clears the pending message; null if there is none. */
  PeerMessage takeMessage() {
    PeerMessage taken = message;
    message = null;
    return taken;
  }

  /** Sets the learner's update speed to {@code factor} times its normal speed. */
  void changeSpeed(double factor) {
    if (pace.change(factor, cluster.nowNs()) && learner != null) {
      cluster.wakeAt(id, Wake.STEP, pace.passesNs());
    }
  }

  @Override
  public void push(int peer) {
    asked = peer;
  }

  @Override
  public void send(PeerMessage toSend) {
    message = toSend;
    pushTarget = toSend.isPush() ? toSend.target() : pushTarget;
    cluster.addSender(this);
  }

  @Override
  public void wakeAt(Wake kind, long deadlineNs) {
    if (kind == Wake.GOSSIP) {
      cluster.wakeAt(id, kind, deadlineNs);
    } else if (paced) {

      cluster.wakeAt(id, kind, pace.passesAt(deadlineNs, host.updates(), cluster.nowNs()));
    } else {
      needsThread = cluster.machines() != null;
      pace.passAt(Math.max(deadlineNs, cluster.nowNs()) + (needsThread ? 0 : stepTimeNs()));
      cluster.wakeAt(id, kind, pace.passesNs());
    }
  }

  @Override
  public void record(Measure measure, double value) {
    if (measure == Measure.STALENESS_SAMPLE) {
      cluster.addStalenessSample(value);
    } else if (measure == Measure.BATCH_LOSS) {
      cluster.addBatchLoss(value);
    }
  }

  @Override
  public void quarantined(String reason) {}

  private long stepTimeNs() {
    double exponential = stepJitter == 0 ? 0 : stepJitter * stepTimes.nextExponential();
    return (long) (stepNs * (1 - stepJitter + exponential) / pace.speed());
  }

  private void noteState() {
    if (learner.state() != state) {
      cluster.noteState(state, learner.state());
      state = learner.state();
    }
  }
}
