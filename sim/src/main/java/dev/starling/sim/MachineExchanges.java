package dev.starling.sim;

import dev.starling.learning.ExchangedLearner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.exchange.Delegates;
import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.exchange.ExchangeHost;
import dev.starling.learning.exchange.MachineExchange;
import dev.starling.learning.message.FrameKind;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LinkLog;
import dev.starling.random.RandomStream;
import dev.starling.run.DeadlineQueue;
import dev.starling.run.PushFaults;
import dev.starling.wire.FrameWriter;
import java.util.BitSet;
import java.util.function.Consumer;

/**
 * Hosts the {@link MachineExchange}s of a simulation: carries their frames over the machines' links
 * in order, and hands moves to all learners of a machine. A paused machine neither reads nor sends.
 * Used by one thread.
 */
final class MachineExchanges implements AutoCloseable {
  /** Aeron's header and the mean padding. */
  private static final int FRAME_OVERHEAD_BYTES = 48;

  private final Machines machines;
  private final VirtualSlot[] slots;
  private final LinkLog links;
  private final Bursts bursts;
  private final long seed;
  private final PushFaults[] faults;
  private final Endpoint[] endpoints;
  private final DeadlineQueue polls;
  private final EventQueue arrivals = new EventQueue();
  private final FrameStreams streams = new FrameStreams(arrivals);
  private final Consumer<FrameStreams.Copy> receiver = this::arrive;
  private final NetworkAccumulator counts;
  private Delegates delegates;
  private long openedStreams;
  private long nowNs;

  /**
   * @param faults by source
   * @param counts of the network
   */
  MachineExchanges(
      Machines machines,
      VirtualSlot[] slots,
      LinkLog links,
      Bursts bursts,
      long seed,
      PushFaults[] faults,
      NetworkAccumulator counts) {
    this.machines = machines;
    this.slots = slots;
    this.links = links;
    this.bursts = bursts;
    this.seed = seed;
    this.faults = faults;
    this.counts = counts;
    endpoints = new Endpoint[slots.length];
    polls = new DeadlineQueue(slots.length);
  }

  /** Chooses the delegates among the learners that are believed to be live. */
  void place(BitSet known, long timeNs) {
    delegates = new Delegates(machines.placement(), slots.length, known::get);
    for (int learner = 0; learner < slots.length; learner++) {
      follow(learner, timeNs);
    }
  }

  /** Passes the choice of a learner's machine on, if the learner takes part in exchanges. */
  void follow(int learner, long timeNs) {
    if (delegates != null
        && !slots[learner].isAbsent()
        && (endpoints[learner] != null || delegates.rankOf(learner) >= 0)) {
      endpointOf(learner).exchange.follow(delegates, machines.of(learner).choice, timeNs);
      pollAt(learner, timeNs);
    }
  }

  /** Returns the time of the next event; {@link Long#MAX_VALUE} if there is none. */
  long nextNs() {
    return Math.min(polls.nextDeadlineNs(), arrivals.nextNs());
  }

  /** Processes the next event; at one instant, arrivals precede polls. */
  void advance(long timeNs) {
    nowNs = timeNs;
    if (arrivals.runNext(polls.nextDeadlineNs())) {
      return;
    }
    int learner = polls.poll();
    long readyNs = machines.of(learner).readyNs(learner, nowNs);
    if (readyNs > nowNs) {
      pollAt(learner, readyNs);
      return;
    }
    MachineExchange exchange = endpoints[learner].exchange;
    exchange.poll(nowNs);
    // A learner that cannot exchange has a deadline in the past, and is polled again by follow().
    long dueNs = exchange.deadlineNs() > nowNs ? exchange.deadlineNs() : Long.MAX_VALUE;
    if (exchange.isBlocked()) {
      dueNs = Math.min(dueNs, machines.of(learner).roomNs(nowNs));
    }
    if (dueNs < Long.MAX_VALUE) {
      pollAt(learner, dueNs);
    }
  }

  /** Ends the exchange of a learner that departs or stops. */
  void silence(int learner) {
    polls.clear(learner);
    if (endpoints[learner] != null) {
      endpoints[learner].exchange.close();
      endpoints[learner] = null;
    }
  }

  @Override
  public void close() {
    for (int learner = 0; learner < slots.length; learner++) {
      silence(learner);
    }
    streams.close();
  }

  private void pollAt(int learner, long timeNs) {
    polls.set(learner, bursts.runsAtNs(learner, slots.length, timeNs));
  }

  private void arrive(FrameStreams.Copy copy) {
    ExchangeFrame frame = copy.frame();
    VirtualSlot target = slots[frame.target()];
    if (target.isAbsent()) {
      counts.framesAbsent++;
    } else if (!MachineExchange.handles(frame.kind())) {
      machines.deliver(frame, target, nowNs);
    } else if (target.learner().state() != LearnerState.STOPPED) {
      endpointOf(target.id()).exchange.onFrame(frame, nowNs);
      follow(target.id(), nowNs);
    }
    copy.release();
  }

  private Endpoint endpointOf(int learner) {
    if (endpoints[learner] == null) {
      endpoints[learner] = new Endpoint(learner);
    }
    return endpoints[learner];
  }

  /** The host of one learner's exchange. */
  private final class Endpoint implements ExchangeHost {
    private final int id;
    private final Machine machine;
    private final MachineExchange exchange;

    /** The peers to which the request, or the reply, in progress is lost. */
    private final BitSet[] lostTo = {new BitSet(), new BitSet()};

    /** The stream to learner 0; those to the other learners follow. */
    private final long firstStream;

    /** The latency that {@code network.latency} adds to the latest message. */
    private long extraLatencyNs;

    Endpoint(int id) {
      this.id = id;
      firstStream = openedStreams;
      openedStreams += slots.length;
      machine = machines.of(id);
      long stream = (long) slots[id].incarnation() << Integer.SIZE | id;
      exchange =
          new MachineExchange(
              new ExchangedLearner(slots[id].learner(), () -> nowNs),
              this,
              machine.measured,
              RandomStream.named(seed, "exchange", stream));
    }

    @Override
    public int maxPayloadBytes(int peer) {
      return machine.roomNs(nowNs) > nowNs ? FULL : machines.maxPayloadBytes();
    }

    @Override
    public boolean send(ExchangeFrame frame) {
      long bytes =
          machines.chargeFrame(frame, FrameWriter.headerBytes() + FRAME_OVERHEAD_BYTES, nowNs);
      counts.bytes += bytes;
      long leftNs = machine.transmit(bytes, nowNs);
      if (isLost(frame)) {
        counts.framesFaulty++;
        return true;
      }
      long dueNs = leftNs + machines.latencyNs(id, frame.target());
      if (frame.carriesVersions() && frame.offset() == 0) {
        extraLatencyNs = faults[id].latencyNs();
      }
      dueNs += extraLatencyNs;
      dueNs = streams.inOrder(firstStream + frame.target(), dueNs);
      streams.send(frame, bursts.runsAtNs(frame.target(), slots.length, dueNs), receiver);
      return true;
    }

    private boolean isLost(ExchangeFrame frame) {
      FrameKind kind = frame.kind();
      BitSet lost =
          lostTo[kind == FrameKind.REPLY_VERSIONS || kind == FrameKind.REPLY_MOVE ? 1 : 0];
      if (frame.carriesVersions() && frame.offset() == 0) {
        lost.set(frame.target(), faults[id].losesPush());
      }
      return lost.get(frame.target()) || faults[id].losesFrame(id, frame.target(), nowNs);
    }

    @Override
    public void onSent(int peer) {
      machines.counters().add(LaneCounter.PUSHES_REMOTE, 1);
      links.onSent(id, peer);
    }

    @Override
    public void deliver(ExchangeFrame frame) {
      for (int learner : machine.learners) {
        if (!slots[learner].isAbsent()) {
          if (frame.carriesVersions() && learner != id) {
            machines.counters().add(LaneCounter.PUSHES_FANNED_OUT, 1);
            links.onSent(frame.source(), learner);
          }
          machines.deliver(frame.to(learner), slots[learner], nowNs);
        }
      }
    }

    @Override
    public void deliverToOwn(ExchangeFrame frame) {
      machines.deliver(frame, slots[id], nowNs);
    }
  }
}
