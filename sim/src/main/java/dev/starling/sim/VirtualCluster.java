package dev.starling.sim;

import dev.starling.algorithm.custom.Metric;
import dev.starling.gossiprate.Placement;
import dev.starling.keys.Keys;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;
import dev.starling.learning.stage.MicroBatchScheduler;
import dev.starling.learning.stage.StageProtocol;
import dev.starling.measure.BatchLoss;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LinkLog;
import dev.starling.random.RandomStream;
import dev.starling.run.ChurnQueue;
import dev.starling.run.DeadlineQueue;
import dev.starling.run.InputLog;
import dev.starling.run.LearnerHost;
import dev.starling.run.LearnerSource;
import dev.starling.summary.ChurnSummary;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * The discrete-event simulator: an event queue, the network and churn. It runs the same {@link
 * Learner} as a node does, with the same inputs; only the clock and the network are simulated. It
 * reads no real clock, and every random draw comes from a named stream, so the seed and the options
 * determine the run.
 *
 * <p>Events of one instant happen in this order: checkpoints, churn, frames and links in the order
 * in which they were scheduled, then clocks by learner id, the step clock before the gossip clock.
 * Natural clocks take the step time of {@link VirtualOptions}; with paced clocks, computing takes
 * no time.
 *
 * <p>Owns the learners that it gets from its source. Used by one thread.
 */
public final class VirtualCluster implements AutoCloseable {
  private static final int CLOCKS = Wake.values().length;
  private static final double NANOS = 1e9;

  private final VirtualSlot[] slots;
  private final DeadlineQueue wakes;
  private final PrefetchScheduler prefetcher;
  private final VirtualMembership membership;
  private final MemoryCheckpoints checkpoints;
  private final TraceHash trace = new TraceHash();
  private final FaultyNetwork network;
  private final LinkLog links;

  /** Null if the simulation has no machines. */
  private final Machines machines;

  /** Null unless the machines exchange in pairs. */
  private final MachineExchanges exchanges;

  private final ArrayDeque<VirtualSlot> senders = new ArrayDeque<>();
  private final LearnerPresence presence = new LearnerPresence();

  /** Null if no machine ever pauses. */
  private final Bursts bursts;

  private long nowNs;
  private long inputs;
  private long stalenessSamples;
  private long batchLosses;
  private long batchLossMicros;
  private double stalenessSampleSum;
  private boolean haltWhenFinished;
  private Consumer<VirtualSlot> afterStep = slot -> {};
  private ObjDoubleConsumer<Metric> metricSink = (metric, value) -> {};

  /**
   * Creates the learners by ascending id; {@link #start} starts their clocks at time 0.
   *
   * @param learners n, at least 1
   * @param seed the seed of the simulator's own draws
   * @param paced whether the learners' update clocks are paced
   * @param loss probability that a whole push is lost, in addition to the network's loss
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
    ChurnQueue churn = new ChurnQueue(options.churn(), learners, seed);
    checkpoints = new MemoryCheckpoints(options.churn().checkpointSeconds(), seed);
    membership = new VirtualMembership(this, slots, source, churn, checkpoints, presence);
    try {
      membership.placeFirst();
      Learner any = slots[presence.live().nextSetBit(0)].learner();
      FrameCut cut =
          new FrameCut(
              any.versions().count(), longestMessage(), options.network().frameParameters());
      links = new LinkLog(any.versions().origins());
      machines =
          options.machines().count() == 0
              ? null
              : new Machines(options.machines(), slots, cut, links);
      double kept = (1 - loss) * (1 - options.network().loss());
      network = new FaultyNetwork(options.network(), 1 - kept, seed, slots, cut, trace, machines);
      exchanges =
          machines != null && machines.exchanges()
              ? network.newExchanges(links, options.bursts(), seed)
              : null;
      if (exchanges != null) {
        machines.onChoice(exchanges::follow);
      }
    } catch (RuntimeException | Error fault) {
      closeLearners();
      throw fault;
    }
  }

  private int longestMessage() {
    int longest = 0;
    for (VirtualSlot learnerSlot : slots) {
      if (!learnerSlot.isAbsent()) {
        int passes =
            StageProtocol.passesOf(learnerSlot.learner())
                .map(MicroBatchScheduler::longestMessage)
                .orElse(0);
        longest = Math.max(longest, Math.max(learnerSlot.learner().parameters().length(), passes));
      }
    }
    return longest;
  }

  /** Passes to {@code sink} what a user's algorithm records on any learner, in any incarnation. */
  public void sendMetricsTo(ObjDoubleConsumer<Metric> sink) {
    metricSink = sink;
  }

  void onMetric(Metric metric, double value) {
    metricSink.accept(metric, value);
  }

  /** Starts the clocks; call once. */
  public void start() {
    liveSlots()
        .forEach(learnerSlot -> {
          membership.announceLivePeers(learnerSlot);
          learnerSlot.start(nowNs);
        });
    if (machines != null) {
      machines.start(nowNs);
    }
    placeDelegates();
  }

  /** Makes {@link #runUntil} halt as soon as every live learner has finished. */
  public void haltWhenFinished() {
    haltWhenFinished = true;
  }

  /** Also calls {@code action} after each step of a learner, in zero virtual time. */
  void afterEachStep(Consumer<VirtualSlot> action) {
    afterStep = afterStep.andThen(action);
  }

  void onStepped(VirtualSlot slot) {
    afterStep.accept(slot);
  }

  /** Records a learner's inputs and effects; call before {@link #start}. */
  public void record(int learner, InputLog log) {
    slots[learner].record(log);
  }

  /**
   * Processes events up to and including {@code untilNs}, or until the cluster halts.
   *
   * @return whether it halted
   */
  public boolean runUntil(long untilNs) {
    long churnNs = membership.nextNs();
    while (!isHalted()) {
      long networkNs = network.nextNs();
      long wakeNs = wakes.nextDeadlineNs();
      long exchangeNs = exchanges == null ? Long.MAX_VALUE : exchanges.nextNs();
      long nextNs = Math.min(Math.min(churnNs, exchangeNs), Math.min(networkNs, wakeNs));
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
        placeDelegates();
      } else if (exchangeNs == nextNs) {
        exchanges.advance(nowNs);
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

  /** Returns whether no event is pending. */
  public boolean isIdle() {
    return membership.nextNs() == Long.MAX_VALUE
        && network.nextNs() == Long.MAX_VALUE
        && wakes.isEmpty();
  }

  /** Returns the virtual time since the start. */
  public long nowNs() {
    return nowNs;
  }

  /** Returns n, the number of learners including absent ones. */
  public int size() {
    return slots.length;
  }

  /** Returns a learner; null while it is absent. */
  public Learner learner(int id) {
    return slots[id].learner();
  }

  /** Returns the host of a learner, which outlasts the learner's incarnations. */
  LearnerHost host(int id) {
    return slots[id].host();
  }

  /** Returns when a learner last mixed a whole push; 0 if it never has. */
  public long lastMixedNs(int id) {
    return slots[id].lastMixedNs();
  }

  /** Returns a learner's highest version over all its incarnations. */
  public long newestVersion(int id) {
    return slots[id].newestVersion();
  }

  /** Returns the live learners; the caller must not modify the set. */
  public BitSet live() {
    return presence.live();
  }

  /** Returns the number of joins and departures so far. */
  public long churned() {
    return presence.changes();
  }

  /** Returns the number of live learners in a state. */
  public int count(LearnerState state) {
    return presence.count(state);
  }

  /** Returns the time for which learners have been live, summed over learners. */
  public double learnerSeconds() {
    return presence.learnerSeconds(nowNs);
  }

  /** Returns the sum of all learners' counters, including departed learners. */
  public LearnerCounters counters() {
    return liveSlots()
        .map(slot -> slot.learner().counters())
        .reduce(membership.departed().snapshot(), LearnerCounters::plus);
  }

  /** Returns the traffic on each link. */
  LinkLog links() {
    return links;
  }

  /**
   * Returns each live learner's activity since it joined.
   *
   * @param updateRate the rate of a paced clock, by learner id
   */
  List<LearnerActivity> activities(IntToDoubleFunction updateRate) {
    return liveSlots().map(slot -> slot.activity(updateRate.applyAsDouble(slot.id()))).toList();
  }

  /** Returns the counts of departures and recoveries. */
  public ChurnSummary churn() {
    return membership.counters();
  }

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
            .add(LaneCounter.BATCH_LOSSES, batchLosses)
            .add(LaneCounter.BATCH_LOSS_MICROS, batchLossMicros)
            .add(LaneCounter.STALENESS_SAMPLES, stalenessSamples);
    if (machines != null) {
      totals.addAll(machines.counters());
    }
    return new CounterSnapshot(nowNs() / 1e9, learnerSeconds(), stalenessSampleSum, totals, false);
  }

  /** Returns the number of events processed. */
  public long inputs() {
    return inputs;
  }

  /** Returns the hash of all events so far and of the learners' current versions. */
  public long traceHash() {
    TraceHash hash = new TraceHash();
    hash.add(trace.value());
    for (VirtualSlot slot : slots) {
      hash.add(slot.newestVersion());
      Learner learner = slot.learner();
      for (int column = 0; learner != null && column < learner.versions().count(); column++) {
        hash.add(learner.versions().column(column));
      }
    }
    return hash.value();
  }

  /** Stops all clocks. Models no longer change, and frames in flight are not delivered. */
  public void stop() {
    liveSlots()
        .forEach(learnerSlot -> {
          wakes.clear(slot(learnerSlot.id(), Wake.STEP));
          wakes.clear(slot(learnerSlot.id(), Wake.GOSSIP));
          learnerSlot.stop(nowNs);
          if (exchanges != null) {
            exchanges.silence(learnerSlot.id());
          }
        });
  }

  /** Delivers the frames in flight after {@link #stop}; their receivers refuse them. */
  void drainNetwork() {
    while (network.nextNs() < Long.MAX_VALUE) {
      nowNs = Math.max(nowNs, network.nextNs());
      network.advance(nowNs);
      sendMessages();
    }
  }

  /** Returns the state of a live learner just before {@link #stop}. */
  LearnerState stateBeforeStop(int id) {
    return slots[id].stateBeforeStop();
  }

  @Override
  public void close() {
    closeLearners();
    network.close();
    CloseHelper.close(exchanges);
    CloseHelper.close(machines);
  }

  void wakeAt(int id, Wake kind, long deadlineNs) {
    wakes.set(
        slot(id, kind),
        bursts == null
            ? deadlineNs
            : bursts.runsAtNs(id, slots.length, Math.max(deadlineNs, nowNs)));
  }

  /** Queues a learner's message, to be sent after its current input has returned. */
  void addSender(VirtualSlot learnerSlot) {
    senders.add(learnerSlot);
  }

  /** Cancels a learner's wakes and unsent frames. */
  void silence(int id) {
    wakes.clear(slot(id, Wake.STEP));
    wakes.clear(slot(id, Wake.GOSSIP));
    network.abandonSending(id);
    if (exchanges != null) {
      exchanges.silence(id);
    }
  }

  /** Returns where the learners live; empty if the simulation has no machines. */
  public Optional<Placement> placement() {
    return Optional.ofNullable(machines).map(Machines::placement);
  }

  /** Returns the machines; null if the simulation has none. */
  Machines machines() {
    return machines;
  }

  TraceHash trace() {
    return trace;
  }

  void addBatchLoss(double loss) {
    if (BatchLoss.isCounted(loss)) {
      batchLosses++;
      batchLossMicros += BatchLoss.micros(loss);
    }
  }

  void addStalenessSample(double value) {
    stalenessSamples++;
    stalenessSampleSum += value;
  }

  void noteState(LearnerState before, LearnerState now) {
    presence.leave(before);
    presence.enter(now);
  }

  private Stream<VirtualSlot> liveSlots() {
    return presence.live().stream().mapToObj(id -> slots[id]);
  }

  private void closeLearners() {
    for (VirtualSlot slot : slots) {
      if (slot.isAbsent()) {
        slot.host().abandonValidation();
      } else {
        slot.host().close();
      }
    }
  }

  private void placeDelegates() {
    if (exchanges != null) {
      exchanges.place(presence.known(), nowNs);
    }
  }

  private boolean isHalted() {
    return haltWhenFinished && presence.allFinished();
  }

  private void saveCheckpoints() {
    nowNs = Math.max(nowNs, checkpoints.nextNs());
    checkpoints.advance();
    liveSlots().forEach(learnerSlot -> checkpoints.save(learnerSlot.learner(), nowNs));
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

  /** Sends the messages that the last event caused, and those that sending them causes. */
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
