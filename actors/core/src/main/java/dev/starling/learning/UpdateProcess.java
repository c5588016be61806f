package dev.starling.learning;

import dev.starling.algorithm.PrimalAveraging;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Wake;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.mixing.FirstDraws;
import dev.starling.learning.mixing.GossipProcess;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import java.util.function.IntPredicate;

/**
 * Schedules and runs a learner's updates, at the times of its update clock. An update is τ
 * mini-batches, one per input unless updates are atomic. The learner's other process is {@link
 * GossipProcess}. Used by one thread.
 */
final class UpdateProcess implements AutoCloseable {
  /**
   * Longest time that a free-running learner waits for a back-pressured push. Training and gossip
   * share the CPU, so a learner that kept training while its pushes are blocked would take the CPU
   * time that the receivers need to drain them. The wait is bounded so that a dead peer blocks
   * nobody.
   */
  static final long MAX_HOLD_NS = 20_000_000;

  /**
   * Initial wait for stragglers when a learner exceeds its lead (the staleness bound, as in SSP).
   * Only half of {@link #MAX_HOLD_NS}, because waiting does not speed up stragglers on a separate,
   * slower machine.
   */
  static final long MIN_WAIT_NS = 10_000_000;

  /**
   * Longest wait for stragglers. In a run with an update limit, the wait doubles each time the
   * learner's lead doubles: the run lasts until the slowest learner finishes anyway, and stragglers
   * left to train alone at the end would pull the consensus model toward their local data.
   */
  static final long MAX_WAIT_NS = 32 * MIN_WAIT_NS;

  /**
   * Multiples of the expected staleness without a move after which other machines count as stalled.
   */
  private static final long STALL_LENGTHS = 16;

  /** Updates that may follow each other at once under a plan's pace, after a late start. */
  private static final int BURST_UPDATES = 2;

  private static final double NS_PER_SECOND = 1e9;

  private final UpdateSettings settings;
  private final UpdateClock clock;
  private final LocalTraining training;
  private final DivergenceGuard guard;
  private final VersionVector versions;
  private final LivePeers peers;
  private final UpdateRateEstimator rates;
  private final LearnerCounters counters;

  /** The staleness target in update lengths, and at least 1. */
  private final double expectedStaleness;

  /** Null unless the algorithm is primal gossip. */
  private final PrimalAveraging primal;

  /** Null unless the algorithm is primal gossip. */
  private final PeerSpeeds peerSpeeds;

  /** Null unless the learners share the update limit. */
  private final SharedProgress shared;

  /** Cached from the task to save three pointer loads per frame. */
  private final boolean hasOwnParameters;

  private final IntPredicate isLiveNeighbour;

  private long startedNs;
  private long wakeAtNs;

  /** Earliest time at which the link's bandwidth allows the next update. */
  private long earliestNs = Long.MIN_VALUE;

  /** Shortest mean time between updates that the node's plan allows; 0 for no limit. */
  private long gapNs;

  /** The time up to which the updates so far have used the plan's pace. */
  private long pacedUntilNs = Long.MIN_VALUE;

  /** The lead that {@link #settings} and the node's plan allow together. */
  private long allowedLead;

  private GossipPlan plan = GossipPlan.NONE;

  /** Own updates since the last move between machines; negative before the first move. */
  private long updatesSinceMove = -1;

  private int stepsDone;
  private boolean held;

  /** Whether the learner is waiting for stragglers to catch up. */
  private boolean isAhead;

  private long updatesBefore;

  /** How many updates the peers were ahead when this learner restarted without state. */
  private long lead;

  UpdateProcess(
      LearnerSettings learnerSettings,
      UpdateClock clock,
      LocalTraining training,
      DivergenceGuard guard,
      VersionVector versions,
      LivePeers peers,
      UpdateRateEstimator rates,
      LearnerCounters counters) {
    settings = learnerSettings.updates();
    expectedStaleness =
        learnerSettings.capacity() instanceof CapacitySettings.Law law
            ? Math.max(1, law.target())
            : 1;
    primal = training.primal();
    peerSpeeds = primal == null ? null : new PeerSpeeds();
    this.clock = clock;
    this.training = training;
    this.guard = guard;
    this.versions = versions;
    this.peers = peers;
    isLiveNeighbour = learner -> plan.isNeighbour(learner) && peers.contains(learner);
    this.rates = rates;
    this.counters = counters;
    shared = settings.isLimitShared() ? new SharedProgress(settings, versions, rates) : null;
    hasOwnParameters = training.task().hasOwnParameters();
    follow(GossipPlan.NONE);
  }

  /** Records that this learner's run starts now. */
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
    lead = Math.max(lead, updates - updatesMade() - Math.round(rates.ahead()));
  }

  /** Applies the plan's pace and lead, from the next update on. */
  void follow(GossipPlan next) {
    plan = next;
    gapNs = (long) (NS_PER_SECOND / plan.maxRate());
    allowedLead = (long) settings.lead() * plan.leadFactor();
    if (primal != null) {
      double staleness = expectedStaleness * plan.updateLength();
      rates.scaleWindow(staleness);
      primal.expectStaleness(staleness * settings.stepsPerUpdate());
    }
  }

  /** Starts the update clock at {@code nowNs}. */
  void begin(long nowNs, LearnerEffects effects) {
    clock.start(nowNs);
    wake(clock.next(nowNs), effects);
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
    return shared != null ? shared.mean(updatesBefore) : updatesMade() + lead + rates.ahead();
  }

  /**
   * Returns a factor on the learning rate that falls from 1 as peers reach the update limit. Paced
   * learners reach it at different times, and the remaining ones minimise the loss of their own
   * data only. Under plain gossip a learner's model drifts toward its data, which shrinks its
   * gradient. A gradient at the anchor stays large until every model has followed. Free-running
   * learners need no factor, because the lead keeps them together.
   */
  private double taper() {
    if (!training.isAnchored() || !clock.isPaced() || settings.limit() == 0) {
      return 1;
    }
    double stillTraining = versions.shareBelow(settings.limit());
    return stillTraining * stillTraining;
  }

  /** Whether the learner has reached its update limit, or knows the shared one to be reached. */
  boolean isFinished() {
    return shared != null ? shared.isReached() : settings.isLast(updatesMade());
  }

  /**
   * Runs the mini-batches of one input and schedules the next, unless they complete an update or
   * the model has diverged.
   *
   * @return the loss of the last mini-batch
   */
  double step(ParameterVector theta, long nowNs, LearnerEffects effects) {
    held = false;
    isAhead = false;
    if (stepsDone == 0) {
      training.beginUpdate(progress(), nowNs - startedNs, taper());
    }
    int until = settings.atomic() ? settings.stepsPerUpdate() : stepsDone + 1;
    double loss = 0;
    while (stepsDone < until && guard.isSane(loss)) {
      long step = (updatesMade() + lead) * settings.stepsPerUpdate() + stepsDone;
      loss = training.step(theta, step, stepsDone + 1 == settings.stepsPerUpdate());
      counters.increment(LearnerCounter.STEPS);
      stepsDone++;
      if (primal != null && primal.countStep()) {
        endBlock(theta, nowNs);
      }
      effects.record(LearnerEffects.Measure.BATCH_LOSS, loss);
    }
    if (guard.isSane(loss) && !isUpdateComplete()) {
      wake(nowNs, effects);
    }
    return loss;
  }

  /** Ends the current block of {@link PrimalAveraging}; only under primal gossip. */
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
      shared.onUpdate(updatesBefore);
    }
    updatesSinceMove += updatesSinceMove < 0 ? 0 : 1;
    counters.increment(LearnerCounter.UPDATES);
    if (clock.isPaced()) {
      effects.record(LearnerEffects.Measure.UPDATE_LATENESS_NS, (double) clock.latenessNs(nowNs));
    }
  }

  /**
   * Schedules the next update, no earlier than {@code allowedNs}. A learner far ahead of many
   * others also waits: lanes that share cores run in bursts, and a learner training alone would
   * pull the consensus model toward its local data.
   *
   * @param sending whether a push is blocked by back-pressure
   */
  void next(boolean sending, long allowedNs, long nowNs, LearnerEffects effects) {
    held = sending && !clock.isPaced() && primal == null;
    isAhead = leads();
    long dueNs = held ? nowNs + MAX_HOLD_NS : isAhead ? nowNs + waitNs() : clock.next(nowNs);
    long notBeforeNs = gapNs == 0 ? allowedNs : Math.max(allowedNs, pace(nowNs));
    earliestNs = notBeforeNs > nowNs ? notBeforeNs : Long.MIN_VALUE;
    if (earliestNs > dueNs) {
      counters.increment(LearnerCounter.UPDATES_SLOWED);
      clock.start(earliestNs);
    }
    wake(dueNs, effects);
  }

  /** Ends the wait for stragglers if a newly mixed model shows that they have caught up. */
  void onVersionsAdvanced(long nowNs, LearnerEffects effects) {
    if (isAhead && !leads()) {
      isAhead = false;
      if (!held) {
        wake(nowNs, effects);
      }
    }
  }

  /** Learns from a move between machines, which also shows that they have not stalled. */
  void onMove(FrameView frame, ParameterView move, long nowNs, LearnerEffects effects) {
    double peerSpeed =
        primal == null
            ? 1
            : peerSpeeds.ratio(frame.source(), frame.sourceVersion(), versions.own());
    training.onMove(frame.offset(), move, frame.capacityIntegral(), peerSpeed);
    updatesSinceMove = 0;
    onVersionsAdvanced(nowNs, effects);
  }

  /** Must be called when a learner has come or gone. */
  void onPeersChanged() {
    training.resetCorrection();
    updatesSinceMove = -1;
  }

  /** Charges one update to the pace, a token bucket, and returns when the next one may start. */
  private long pace(long nowNs) {
    pacedUntilNs = Math.max(pacedUntilNs, nowNs - BURST_UPDATES * gapNs) + gapNs;
    return pacedUntilNs;
  }

  private boolean leads() {
    return settings.lead() > 0 && !clock.isPaced() && leadsBy(1);
  }

  /**
   * Returns whether the learner is ahead by a multiple of the allowed lead. Other machines under a
   * paired exchange may be steadily slower, so they count only once they have fallen silent.
   */
  private boolean leadsBy(long times) {
    long lead = times * allowedLead;
    if (plan.isLocal()) {
      return (updatesSinceMove > expectedStaleness * times * STALL_LENGTHS * plan.updateLength()
              && hasPeerElsewhere())
          || versions.isAheadOfMany(lead, isLiveNeighbour);
    }
    return peers.areAll()
        ? versions.isAheadOfMany(lead)
        : versions.isAheadOfMany(lead, peers::contains);
  }

  private boolean hasPeerElsewhere() {
    int here = 0;
    for (int neighbour : plan.neighbours()) {
      here += peers.contains(neighbour) ? 1 : 0;
    }
    return here < peers.count();
  }

  private long waitNs() {
    long times = 1;
    while (settings.limit() > 0 && times * MIN_WAIT_NS < MAX_WAIT_NS && leadsBy(2 * times)) {
      times *= 2;
    }
    return times * MIN_WAIT_NS;
  }

  /** Ends the wait for a back-pressured push. */
  void release(long nowNs, LearnerEffects effects) {
    if (held) {
      held = false;
      if (!isAhead) {
        wake(nowNs, effects);
      }
    }
  }

  /** Prefetches the fields that every input reads; see {@link LearnerPrefetcher}. */
  long prefetch() {
    return stepsDone + (held ? 1L : 0L);
  }

  /** Prefetches the additional fields that a step reads. */
  long prefetchTraining() {
    return clock.prefetch() + training.prefetch() + peers.count();
  }

  /** Prefetches the samples of the next step. */
  long prefetchSamples() {
    return training.task().prefetchSamples();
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
    held = false;
    isAhead = false;
  }

  void save(StateWriter out, long nowNs) {
    out.putLong(startedNs - nowNs);
    out.putLong(wakeAtNs - nowNs);
    out.putInt(stepsDone);
    out.putLong(updatesMade());
    out.putLong(lead);
    clock.save(out, nowNs);
    training.save(out);
    if (shared != null) {
      shared.save(out);
    }
  }

  /** Restores the saved state. {@link #versions} must be restored first. */
  void restore(StateReader in, long nowNs) {
    startedNs = nowNs + in.getLong();
    wakeAtNs = nowNs + in.getLong();
    stepsDone = in.getInt();
    updatesBefore = in.getLong() - Version.count(versions.own());
    lead = in.getLong();
    clock.restore(in, nowNs);
    training.restore(in);
    if (shared != null) {
      shared.restore(in);
    }
  }

  /** Schedules the mini-batch that was due next when the state was saved. */
  void resume(long nowNs, LearnerEffects effects) {
    wake(Math.max(nowNs, wakeAtNs), effects);
  }

  @Override
  public void close() {
    training.close();
  }

  private void wake(long deadlineNs, LearnerEffects effects) {
    wakeAtNs = Math.max(deadlineNs, earliestNs);
    effects.wakeAt(Wake.STEP, wakeAtNs);
  }
}
