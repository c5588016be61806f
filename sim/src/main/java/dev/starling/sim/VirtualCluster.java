package dev.starling.sim;

import dev.starling.keys.Keys;
import dev.starling.learning.DeadlineQueue;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;
import dev.starling.learning.stage.MicroBatchScheduler;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LinkLog;
import dev.starling.random.RandomStream;
import dev.starling.run.InputLog;
import dev.starling.run.LearnerSource;
import dev.starling.summary.ChurnSummary;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/**
 * The host of many learners in virtual time: an event queue, the network between them, and who
 * comes and goes. It runs the same {@link Learner} as a node does, with the same inputs; only the
 * clock and the network are not real. Nothing here reads a clock, and every random draw comes from
 * a stream named after its use, so a seed and options fix all that happens.
 *
 * <p>Events of one instant happen in this order: checkpoints, churn, then frames and links in the
 * order in which they were set under way, then clocks by learner, the step clock before the gossip
 * clock. Natural clocks take the step time of {@link VirtualOptions}; with paced clocks computing
 * takes no time.
 *
 * <p>Owns the learners that it gets from its source. Used by one thread.
 */
public final class VirtualCluster implements AutoCloseable {
  private static final int CLOCKS = Wake.values().length;
  private static final double NANOS = 1e9;

  private final VirtualSlot[] slots;
  private final VirtualSlots all;
  private final DeadlineQueue wakes;
  private final PrefetchScheduler prefetcher;
  private final VirtualMembership membership;
  private final Checkpoints checkpoints;
  private final TraceHash trace = new TraceHash();
  private final FaultyNetwork network;
  private final LinkLog links;
  private final ArrayDeque<VirtualSlot> senders = new ArrayDeque<>();
  private final LearnerPresence roster = new LearnerPresence();

  /** Null where no machine ever stands still. */
  private final Bursts bursts;

  private long nowNs;
  private long inputs;
  private long stalenessSamples;
  private double stalenessSampleSum;
  private long quarantines;
  private String lastQuarantine = "";
  private boolean haltWhenFinished;

  /**
   * Seats the learners by ascending number; {@link #start} starts their clocks at time 0.
   *
   * @param learners n, at least 1
   * @param seed of every draw that is the host's own
   * @param paced whether the learners' update clocks are paced
   * @param loss share of the pushes that get lost whole, beside that of the network's options
   */
  public VirtualCluster(
      int learners,
      long seed,
      boolean paced,
      double loss,
      LearnerSource source,
      VirtualOptions options) {
    Keys.LEARNERS.require(learners);
    Keys.FAULTS_LOSS.require(loss);
    wakes = new DeadlineQueue(CLOCKS * learners);
    bursts = options.bursts().hasPauses() ? options.bursts() : null;
    slots = new VirtualSlot[learners];
    all = new VirtualSlots(slots, roster);
    for (int id = 0; id < learners; id++) {
      slots[id] =
          new VirtualSlot(
              id,
              this,
              paced,
              options.stepSeconds() * NANOS / source.speed(id),
              options.stepJitter(),
              RandomStream.named(seed, "step-time", id));
    }
    prefetcher = new PrefetchScheduler(slots, wakes, options.network().isInstant());
    Churn churn = new Churn(options.churn(), learners, seed);
    checkpoints = new Checkpoints(options.churn().checkpointSeconds(), learners, seed);
    membership = new VirtualMembership(this, slots, source, churn, checkpoints, roster);
    try {
      membership.placeFirst();
      Learner any = slots[roster.live().nextSetBit(0)].learner();
      FrameCut cut =
          new FrameCut(
              any.versions().count(), longestMessage(), options.network().frameParameters());
      links = new LinkLog(any.versions().origins());
      double kept = (1 - loss) * (1 - options.network().loss());
      network = new FaultyNetwork(options.network(), 1 - kept, seed, slots, cut, trace);
    } catch (RuntimeException | Error fault) {
      all.closeLearners();
      throw fault;
    }
  }

  private int longestMessage() {
    int longest = 0;
    for (VirtualSlot learnerSlot : slots) {
      if (!learnerSlot.isAway()) {
        int passes =
            learnerSlot.learner().passes().map(MicroBatchScheduler::longestMessage).orElse(0);
        longest = Math.max(longest, Math.max(learnerSlot.learner().parameters().length(), passes));
      }
    }
    return longest;
  }

  /** Starts the clocks; once. */
  public void start() {
    all.forEachLive(
        learnerSlot -> {
          membership.tellWhoIsThere(learnerSlot);
          learnerSlot.start(nowNs);
        });
  }

  /** Lets the cluster stop of itself as soon as every live learner has made its updates. */
  public void haltWhenFinished() {
    haltWhenFinished = true;
  }

  /** Records what {@code learner} hears and says; before {@link #start}. */
  public void record(int learner, InputLog log) {
    slots[learner].record(log);
  }

  /**
   * Lets time pass up to and including {@code untilNs}, or until the cluster halts.
   *
   * @return whether it halted
   */
  public boolean runUntil(long untilNs) {
    long churnNs = membership.nextNs();
    while (!isHalted()) {
      long networkNs = network.nextNs();
      long wakeNs = wakes.nextDeadlineNs();
      long nextNs = Math.min(churnNs, Math.min(networkNs, wakeNs));
      if (nextNs > untilNs || nextNs == Long.MAX_VALUE) {
        nowNs = Math.max(nowNs, untilNs);
        return false;
      }
      if (checkpoints.nextNs() <= nextNs) {
        saveCheckpoints();
        continue;
      }
      nowNs = Math.max(nowNs, nextNs);
      inputs++;
      if (churnNs == nextNs) {
        membership.advance(nowNs);
        churnNs = membership.nextNs();
      } else if (networkNs == nextNs) {
        network.advance(nowNs);
      } else {
        prefetcher.beforeWake(nowNs);
        wake(wakes.poll());
      }
      sendMessages();
    }
    return true;
  }

  /** Whether nothing will ever happen again. */
  public boolean isIdle() {
    return membership.nextNs() == Long.MAX_VALUE
        && network.nextNs() == Long.MAX_VALUE
        && wakes.isEmpty();
  }

  /** Virtual time since the start. */
  public long nowNs() {
    return nowNs;
  }

  /** n: learners of the run, whether they are there or not. */
  public int size() {
    return slots.length;
  }

  /** Learner {@code id}, or null while it is away. */
  public Learner learner(int id) {
    return slots[id].learner();
  }

  /** When learner {@code id} last mixed a whole push; 0 when it has not yet. */
  public long lastMixedNs(int id) {
    return slots[id].lastMixedNs();
  }

  /** The highest version that learner {@code id} ever had, over its incarnations. */
  public long newestVersion(int id) {
    return slots[id].newestVersion();
  }

  /** Who is there; not to be changed. */
  public BitSet live() {
    return roster.live();
  }

  /** How often somebody has come or gone. */
  public long churned() {
    return roster.changes();
  }

  /** Live learners in one state. */
  public int count(LearnerState state) {
    return roster.count(state);
  }

  /** Sum over the learners of the time for which they have been there. */
  public double learnerSeconds() {
    return roster.learnerSeconds(nowNs);
  }

  /** Sum over all learners, those that have gone included. */
  public LearnerCounters counters() {
    return all.counters(membership.departed());
  }

  /** What each link has carried. */
  LinkLog links() {
    return links;
  }

  /**
   * What each live learner has done since it came.
   *
   * @param updateRate of a paced clock, by learner
   */
  List<LearnerActivity> activities(IntToDoubleFunction updateRate) {
    return all.activities(updateRate);
  }

  /** Who came back, and with what. */
  public ChurnSummary churn() {
    return membership.counters();
  }

  /** What became of the pushes. */
  public NetworkCounters network() {
    return network.counters();
  }

  /** Returns the current totals under the counters that a cluster uses. */
  CounterSnapshot snapshot() {
    NetworkCounters sent = network();
    CounterTotals totals =
        CounterTotals.none()
            .addAll(counters())
            .add(LaneCounter.BYTES_SENT, sent.bytes())
            .add(LaneCounter.DROPPED_ABSENT, sent.framesAbsent())
            .add(LaneCounter.DROPPED_FAULT, sent.framesFaulty())
            .add(LaneCounter.DROPPED_WITHHELD, sent.framesWithheld())
            .add(LaneCounter.STALENESS_SAMPLES, stalenessSamples);
    return new CounterSnapshot(nowNs() / 1e9, learnerSeconds(), stalenessSampleSum, totals, false);
  }

  /** Events so far. */
  public long inputs() {
    return inputs;
  }

  /** Staleness samples that the learners took as pushes came in. */
  public long stalenessSamples() {
    return stalenessSamples;
  }

  /** Sum of those samples, in updates. */
  public double stalenessSampleSum() {
    return stalenessSampleSum;
  }

  /** How often a learner was quarantined. */
  public long quarantines() {
    return quarantines;
  }

  /** Why a learner was quarantined last; empty when none was. */
  public String lastQuarantine() {
    return lastQuarantine;
  }

  /** Hash of all that has happened, up to and including the versions of all learners now. */
  public long traceHash() {
    return all.traceHash(trace);
  }

  /** Stops all clocks: the models no longer change, and what is on its way stays there. */
  public void stop() {
    all.forEachLive(
        learnerSlot -> {
          wakes.clear(slot(learnerSlot.id(), Wake.STEP));
          wakes.clear(slot(learnerSlot.id(), Wake.GOSSIP));
          learnerSlot.stop(nowNs);
        });
  }

  /** After the stop: lets all that is on its way come to its end, to be refused there. */
  void drainNetwork() {
    while (network.nextNs() < Long.MAX_VALUE) {
      nowNs = Math.max(nowNs, network.nextNs());
      network.advance(nowNs);
      sendMessages();
    }
  }

  /** In which state {@link #stop} found a learner that was there. */
  LearnerState stateBeforeStop(int id) {
    return slots[id].stateBeforeStop();
  }

  @Override
  public void close() {
    all.closeLearners();
    network.close();
  }

  void wakeAt(int id, Wake kind, long deadlineNs) {
    wakes.set(
        slot(id, kind),
        bursts == null
            ? deadlineNs
            : bursts.runsAtNs(id, slots.length, Math.max(deadlineNs, nowNs)));
  }

  /** This learner has a message to send, once its input has returned. */
  void addSender(VirtualSlot learnerSlot) {
    senders.add(learnerSlot);
  }

  /** Nothing wakes this learner any more, and nothing of it leaves. */
  void silence(int id) {
    wakes.clear(slot(id, Wake.STEP));
    wakes.clear(slot(id, Wake.GOSSIP));
    network.abandonSending(id);
  }

  TraceHash trace() {
    return trace;
  }

  void addStalenessSample(double value) {
    stalenessSamples++;
    stalenessSampleSum += value;
  }

  void noteQuarantine(String reason) {
    quarantines++;
    lastQuarantine = reason;
  }

  void noteState(LearnerState before, LearnerState now) {
    roster.leave(before);
    roster.enter(now);
  }

  private boolean isHalted() {
    return haltWhenFinished && roster.allFinished();
  }

  private void saveCheckpoints() {
    nowNs = Math.max(nowNs, checkpoints.nextNs());
    checkpoints.advance();
    all.forEachLive(learnerSlot -> checkpoints.save(learnerSlot.learner(), nowNs));
  }

  private void wake(int slot) {
    VirtualSlot learnerSlot = slots[learnerOf(slot)];
    trace.add(nowNs ^ (long) slot << Integer.SIZE);
    if (slot % CLOCKS == Wake.STEP.ordinal()) {
      learnerSlot.onStep(nowNs);
    } else {
      learnerSlot.onGossipTick(nowNs);
    }
    int peer = learnerSlot.takeAsked();
    if (peer >= 0) {
      trace.add(learnerSlot.newestVersion() ^ (long) peer << Integer.SIZE);
      network.push(learnerSlot, peer, nowNs);
    }
  }

  /** What the event just past made learners say, and what saying it led to. */
  private void sendMessages() {
    while (!senders.isEmpty()) {
      VirtualSlot learnerSlot = senders.poll();
      PeerMessage message = learnerSlot.takeMessage();
      if (message != null) {
        trace.add(message.sequence() ^ (long) message.target() << Integer.SIZE);
        network.message(learnerSlot, message, nowNs);
      }
    }
  }

  static int learnerOf(int slot) {
    return slot / CLOCKS;
  }

  static int slot(int id, Wake kind) {
    return CLOCKS * id + kind.ordinal();
  }
}
