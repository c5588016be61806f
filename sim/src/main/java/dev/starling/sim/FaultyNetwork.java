package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.measure.LinkLog;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.run.DeadlineQueue;
import dev.starling.run.NetworkOptions;
import dev.starling.run.PushFaults;
import dev.starling.version.VersionVector;

/**
 * Carries pushes and other messages between the slots of a {@link VirtualCluster}, with the faults
 * of {@link NetworkOptions}. An instant message is delivered from its source's own memory; any
 * other is copied into a pooled off-heap buffer, frame by frame as it leaves. Used by one thread.
 */
final class FaultyNetwork implements AutoCloseable {
  private static final double NANOS = 1e9;

  /** The limit on the parameters of all messages in flight. */
  private static final long MAX_BYTES_IN_FLIGHT = 8L << 30;

  private final NetworkOptions options;
  private final VirtualSlot[] slots;
  private final FrameCut cut;
  private final PushFaults[] faults;
  private final TraceHash trace;
  private final VirtualFrame frame;
  private final SentMessage peerMessage = new SentMessage();
  private final ParameterView slice = new ParameterView();
  private final Pool<MessageInFlight> flights = new Pool<>(this::newFlight);
  private final Pool<Arrival> arrivalPool = new Pool<>(Arrival::new);
  private final EventQueue arrivals = new EventQueue();
  private final Link[] links;
  private final DeadlineQueue linkTurns;

  /** Null if the simulation has no machines. */
  private final Machines machines;

  /** When each sender that its machine's link blocks may go on. */
  private final DeadlineQueue releases;

  private final boolean instant;

  /** Whether every push arrives instantly, as one frame of versions and one of parameters. */
  private final boolean lends;

  private final LentPush lent = new LentPush();
  private final NetworkAccumulator counts = new NetworkAccumulator();

  /**
   * Creates the network.
   *
   * @param loss probability that a whole push is lost, over all causes
   */
  FaultyNetwork(
      NetworkOptions options,
      double loss,
      long seed,
      VirtualSlot[] slots,
      FrameCut cut,
      TraceHash trace,
      Machines machines) {
    this.machines = machines;
    releases = new DeadlineQueue(machines == null ? 0 : slots.length);
    this.options = options;
    this.slots = slots;
    this.cut = cut;
    this.trace = trace;
    frame = new VirtualFrame(cut);
    instant = options.isInstant();
    faults = new PushFaults[slots.length];
    for (int i = 0; i < slots.length; i++) {
      // Without random draws, all sources share one instance, which stays in the cache.
      faults[i] =
          i > 0 && faults[0].isHarmless() ? faults[0] : new PushFaults(options, loss, seed, i);
    }
    lends = machines == null && instant && faults[0].isHarmless() && cut.isUncut();
    links = new Link[options.bytesPerSecond() > 0 ? slots.length : 0];
    for (int i = 0; i < links.length; i++) {
      links[i] = new Link();
    }
    linkTurns = new DeadlineQueue(links.length);
  }

  /** Returns the time of the next event; {@link Long#MAX_VALUE} if nothing is in flight. */
  long nextNs() {
    long nextNs = Math.min(arrivals.nextNs(), linkTurns.nextDeadlineNs());
    return machines == null ? nextNs : Math.min(nextNs, releases.nextDeadlineNs());
  }

  /** Processes the next event; at one instant, arrivals precede departures. */
  void advance(long nowNs) {
    if (machines != null && releases.nextDeadlineNs() < arrivals.nextNs()) {
      slots[releases.poll()].onSent(Offer.SENT, nowNs);
    } else if (arrivals.nextNs() <= linkTurns.nextDeadlineNs()) {
      arrivals.runNext(nowNs);
    } else {
      turnLink(linkTurns.poll(), nowNs);
    }
  }

  /** Sends the push that the learner in {@code source} has just requested. */
  void push(VirtualSlot source, int target, long nowNs) {
    Learner learner = source.learner();
    VirtualSlot taker = slots[target];
    if (lends && !taker.isAbsent() && !taker.isRecorded() && learner.parameters().length() > 0) {
      lend(source, taker, nowNs);
    } else {
      peerMessage.push(learner, target);
      send(source, learner.versions(), null, learner.parameters(), nowNs);
    }
  }

  /** Sends the message that the learner in {@code source} has just requested. */
  void message(VirtualSlot source, PeerMessage message, long nowNs) {
    peerMessage.message(source.learner(), message);
    send(source, null, message.versions(), message.parameters(), nowNs);
  }

  /** Drops the unsent frames of a learner that has departed. */
  void abandonSending(int source) {
    if (machines != null) {
      releases.clear(source);
    }
    if (links.length == 0) {
      return;
    }
    linkTurns.clear(source);
    Link.Sending cutOff = links[source].abandonNext();
    while (cutOff != null) {
      counts.framesAbsent += abandon(cutOff);
      cutOff = links[source].abandonNext();
    }
  }

  /** Creates the host of the exchanges between machines, which share this network's faults. */
  MachineExchanges newExchanges(LinkLog log, Bursts bursts, long seed) {
    return new MachineExchanges(machines, slots, log, bursts, seed, faults, counts);
  }

  NetworkCounters counters() {
    return counts.counters(flights.inUse());
  }

  @Override
  public void close() {
    flights.clear(MessageInFlight::close);
  }

  /** A fast path for {@link #send} with the same trace and counts, usually in a single input. */
  private void lend(VirtualSlot source, VirtualSlot target, long nowNs) {
    Learner learner = source.learner();
    lent.aim(learner, target.id());
    counts.sent++;
    counts.bytes += cut.uncutPushBytes(learner.parameters().length());
    noteFrame(lent, 0, nowNs);
    if (target.onFrame(lent, nowNs)) {
      noteFrame(lent, 1, nowNs);
    } else {
      frame.live(peerMessage.push(learner, target.id()), learner.versions(), learner.parameters());
      hand(target, 1, nowNs);
    }
    counts.settle(true);
    source.onSent(Offer.SENT, nowNs);
  }

  private void send(
      VirtualSlot source, VersionVector live, long[] captured, ParameterVector from, long nowNs) {
    PushFaults senderFaults = faults[source.id()];
    int frames = cut.frames(peerMessage);
    boolean loses = senderFaults.losesPush();
    boolean doubles = !loses && senderFaults.duplicatesPush();
    counts.sent++;
    counts.duplicated += doubles ? 1 : 0;
    if (loses) {
      counts.lost++;
      counts.framesFaulty += frames;
    }
    if (links.length > 0) {
      MessageInFlight first = loses ? null : take(frames, live, captured);
      MessageInFlight second = doubles ? take(frames, live, captured) : null;
      queue(
          source,
          new Link.Sending(new SentMessage().copy(peerMessage), from, frames, first, second),
          nowNs);
      return;
    }
    long bytes = cut.bytes(peerMessage);
    long linkNs = 0;
    long releaseNs = nowNs;
    boolean crosses = machines != null && machines.crosses(peerMessage);
    if (machines != null) {
      bytes = machines.prepare(peerMessage, bytes, nowNs);
    }
    if (crosses) {
      Machine machine = machines.of(source.id());
      linkNs =
          machine.transmit(bytes, nowNs)
              - nowNs
              + machines.latencyNs(source.id(), peerMessage.target);
      releaseNs = machine.release(nowNs);
    }
    counts.bytes += bytes;
    for (int copies = loses ? 0 : doubles ? 2 : 1; copies > 0; copies--) {
      if (instant && !crosses) {
        deliverLive(frames, live, captured, from, senderFaults, nowNs);
      } else {
        MessageInFlight flight = take(frames, live, captured);
        flight.latencyNs += linkNs;
        emitWhole(flight, frames, from, nowNs);
      }
    }
    if (releaseNs > nowNs) {
      releases.set(source.id(), releaseNs);
    } else {
      source.onSent(Offer.SENT, nowNs);
    }
  }

  private void deliverLive(
      int frames,
      VersionVector live,
      long[] captured,
      ParameterVector from,
      PushFaults senderFaults,
      long nowNs) {
    VirtualSlot target = slots[peerMessage.target];
    boolean reached = false;
    if (live != null) {
      frame.live(peerMessage, live, from);
    } else {
      frame.captured(peerMessage, captured, from);
    }
    for (int i = 0; i < frames; i++) {
      if (senderFaults.losesFrame(peerMessage.source, peerMessage.target, nowNs)) {
        counts.framesFaulty++;
      } else {
        reached |= hand(target, i, nowNs);
      }
    }
    counts.settle(reached);
  }

  private MessageInFlight take(int frames, VersionVector live, long[] captured) {
    MessageInFlight flight = flights.take();
    flight.begin(peerMessage, frames, faults[peerMessage.source].latencyNs(), live, captured);
    return flight;
  }

  private MessageInFlight newFlight() {
    if ((flights.inUse() + 1L) * cut.parameters() * Float.BYTES > MAX_BYTES_IN_FLIGHT) {
      throw new IllegalStateException(
          "%d pushes of %d parameters are in flight at once, more than %d bytes: shorten network.latency or lower the gossip rate"
              .formatted(flights.inUse(), cut.parameters(), MAX_BYTES_IN_FLIGHT));
    }
    return new MessageInFlight(cut);
  }

  private void emitWhole(MessageInFlight flight, int frames, ParameterVector from, long nowNs) {
    int parameters = flight.message.endParameter - flight.message.firstParameter;
    if (parameters > 0) {
      flight.capture(from, flight.message.firstParameter, parameters);
      counts.copiedBytes += (long) parameters * Float.BYTES;
    }
    if (faults[flight.message.source].keepsFramesTogether()) {
      schedule(nowNs + flight.latencyNs, flight, 0, frames);
      return;
    }
    for (int i = 0; i < frames; i++) {
      emit(flight, i, nowNs);
    }
  }

  private void emit(MessageInFlight flight, int index, long nowNs) {
    PushFaults senderFaults = faults[flight.message.source];
    if (senderFaults.losesFrame(flight.message.source, flight.message.target, nowNs)) {
      counts.framesFaulty++;
      account(flight, 1);
    } else {
      schedule(nowNs + flight.latencyNs + senderFaults.delayNs(), flight, index, index + 1);
    }
  }

  /** Schedules frames {@code from} to {@code to} − 1 of a copy to arrive at {@code atNs}. */
  private void schedule(long atNs, MessageInFlight flight, int from, int to) {
    Arrival arrival = arrivalPool.take();
    arrival.flight = flight;
    arrival.from = from;
    arrival.to = to;
    arrivals.at(atNs, arrival);
  }

  private void arrive(MessageInFlight flight, int from, int to, long nowNs) {
    VirtualSlot target = slots[flight.message.target];
    frame.captured(flight.message, flight.versions, flight.theta).setDelayed(flight.latencyNs > 0);
    for (int i = from; i < to; i++) {
      if (flight.message.choice == null || target.isAbsent()) {
        flight.delivered |= hand(target, i, nowNs);
      } else {
        noteFrame(frame.at(i), i, nowNs);
        machines.fanOut(frame, flight.theta, flight.message.choice, nowNs);
        flight.delivered = true;
      }
    }
    account(flight, to - from);
  }

  private boolean hand(VirtualSlot target, int index, long nowNs) {
    if (target.isAbsent()) {
      counts.framesAbsent++;
      return false;
    }
    noteFrame(frame.at(index), index, nowNs);
    if (machines == null) {
      target.onFrame(frame, nowNs);
    } else {
      machines.deliver(frame, target, nowNs);
    }
    return true;
  }

  private void noteFrame(FrameView delivered, int index, long nowNs) {
    trace.add(nowNs ^ (long) delivered.target() << Integer.SIZE);
    trace.add(delivered.pushSequence() ^ (long) delivered.source() << Integer.SIZE ^ index);
  }

  private void account(MessageInFlight flight, int frames) {
    flight.framesPending -= frames;
    if (flight.framesPending == 0) {
      counts.settle(flight.delivered);
      flights.giveBack(flight);
    }
  }

  private void queue(VirtualSlot source, Link.Sending sending, long nowNs) {
    Link link = links[source.id()];
    boolean idle = link.isIdle();
    link.add(sending);
    if (idle) {
      beginFrame(source, nowNs);
    }
  }

  private void beginFrame(VirtualSlot source, long nowNs) {
    Link link = links[source.id()];
    Link.Sending sending = link.current();
    int index = sending.nextFrame;
    if (!isFitToLeave(source.learner(), sending, index)) {
      counts.framesWithheld += abandon(link.abandonNext());
      if (!link.isIdle()) {
        beginFrame(source, nowNs);
      }
      source.onSent(Offer.ABANDONED, nowNs);
      return;
    }
    capture(sending.first, sending, index);
    capture(sending.second, sending, index);
    double bytes = cut.bytes(sending.message, index);
    double bytesPerSecond = options.bytesPerSecondOf(source.id(), slots.length);
    linkTurns.set(source.id(), nowNs + (long) Math.ceil(bytes * NANOS / bytesPerSecond));
  }

  /** Checks each frame again, because the source keeps training while its push is being sent. */
  private boolean isFitToLeave(Learner source, Link.Sending sending, int index) {
    // Compressed words may have any bit pattern, and come from a model that was checked.
    if (!carriesParameters(sending.message, index)
        || sending.message.parametersKind == FrameKind.PACKED_MODEL) {
      return true;
    }
    slice.wrap(
        sending.parameters, cut.offset(sending.message, index), cut.length(sending.message, index));
    return source.state() != LearnerState.QUARANTINED && Kernels.isSane(slice, Float.MAX_VALUE);
  }

  private boolean carriesParameters(SentMessage sent, int index) {
    return cut.kind(sent, index) == sent.parametersKind;
  }

  private void capture(MessageInFlight flight, Link.Sending sending, int index) {
    if (flight != null && carriesParameters(flight.message, index)) {
      int length = cut.length(flight.message, index);
      flight.capture(sending.parameters, cut.offset(flight.message, index), length);
      counts.copiedBytes += (long) length * Float.BYTES;
    }
  }

  private void turnLink(int id, long nowNs) {
    Link link = links[id];
    Link.Sending sending = link.current();
    int index = sending.nextFrame;
    counts.bytes += cut.bytes(sending.message, index);
    if (sending.first != null) {
      emit(sending.first, index, nowNs);
    }
    if (sending.second != null) {
      emit(sending.second, index, nowNs);
    }
    link.turn();
    if (!link.isIdle()) {
      beginFrame(slots[id], nowNs);
    }
    if (sending.nextFrame == sending.frames) {
      slots[id].onSent(Offer.SENT, nowNs);
    }
  }

  /** Accounts for the unsent frames, and returns their number. */
  private long abandon(Link.Sending sending) {
    int frames = sending.frames - sending.nextFrame;
    return abandon(sending.first, frames) + abandon(sending.second, frames);
  }

  private long abandon(MessageInFlight flight, int frames) {
    if (flight == null) {
      return 0;
    }
    account(flight, frames);
    return frames;
  }

  /** The arrival of consecutive frames of one copy. */
  private final class Arrival extends EventQueue.Event {
    private MessageInFlight flight;
    private int from;
    private int to;

    @Override
    void run() {
      arrive(flight, from, to, arrivals.nowNs());
      arrivalPool.giveBack(this);
    }
  }
}
