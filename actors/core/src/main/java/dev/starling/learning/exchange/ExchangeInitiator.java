package dev.starling.learning.exchange;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.random.RandomStream;
import dev.starling.version.VersionVector;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The initiator's role in a {@link MachineExchange}: sends the model to one machine after another,
 * and subtracts the moves that come back. An exchange that times out is not repeated, but its reply
 * is applied whenever it arrives. Used by one thread.
 */
final class ExchangeInitiator {
  /** Exchanges that may follow each other at once after a delay. */
  private static final int BURST = 2;

  /**
   * Most exchanges per second moment of Adam, whose 32 bits more than triple the quantized exchange
   * that carries it.
   */
  private static final int SECOND_MOMENT_PERIOD = 16;

  private static final double NS_PER_SECOND = 1e9;

  private final ExchangeContext context;
  private final RandomStream random;
  private final OutgoingSlices request;
  private final Int2ObjectHashMap<Peer> peers = new Int2ObjectHashMap<>();
  private final PairingSchedule schedule = new PairingSchedule();
  private final ExchangeTimeout timeout = new ExchangeTimeout(GossipSettings.MEASURED);

  private RequestWindow window;
  private boolean isOpen;
  private boolean isBlocked;

  /** Whether the request waits for the own model alone, for which no peer's timeout may run. */
  private boolean isAwaitingModel;

  private int answered;
  private long begun;
  private long begunNs;
  private long begunSteps;
  private long activeNs;
  private long firstReplyNs;

  /** Values in the first reply, and values that had been sent when it arrived. */
  private int firstReplied;

  private int train;

  private double rate;

  /** The next exchange is due an exponential time of {@link #draw}/{@link #rate} after this. */
  private long clockNs;

  private double draw;

  /** The next value of the second moment to send; the model's length if none is due. */
  private int momentOffset;

  /** The learner's steps when the second moment was last due. */
  private long momentSteps;

  ExchangeInitiator(ExchangeContext context, RandomStream random) {
    this.context = context;
    this.random = random;
    request = new OutgoingSlices(context.parameters, context.model.versions().count());
    momentOffset = context.parameters;
  }

  /**
   * @param perSecond exchanges to start, if the link allows that many; 0 for none
   */
  void setRate(double perSecond, long nowNs) {
    if (rate == 0) {
      clockNs = nowNs;
    }
    rate = perSecond;
  }

  /** Returns whether the parameter at {@code offset} has been sent, and its move is outstanding. */
  boolean awaitsMoveOf(int offset) {
    int position = request.positionOf(offset);
    return isOpen && position >= answered && position < request.done;
  }

  /** Returns whether the link refused a frame in the last {@link #poll}. */
  boolean isBlocked() {
    return isBlocked;
  }

  /** Returns when {@link #poll} has work, unless a frame arrives or the link frees before. */
  long deadlineNs() {
    if (isOpen) {
      return activeNs + timeout.timeoutNs();
    }
    return mayBegin() ? clockNs + (long) (draw * NS_PER_SECOND / rate) : Long.MAX_VALUE;
  }

  /** Sends what is due, and returns the number of frames. */
  int poll(long nowNs) {
    isBlocked = false;
    if (isOpen && isAwaitingModel) {
      activeNs = nowNs;
    }
    if (isOpen && nowNs >= deadlineNs() && context.model.couldHaveAnswered(request.peer)) {
      timeout.expire();
      isOpen = false;
    }
    if (!isOpen && nowNs >= deadlineNs() && context.model.tryBeginRequest()) {
      begin(nowNs);
    }
    int frames = 0;
    while (isOpen && room() > 0 && isReadable() && sendNext()) {
      activeNs = nowNs;
      frames++;
    }
    if (isOpen && room() > 0 && context.model.mayExtendRequest()) {
      context.prefetch(request, Math.min(context.parameters - request.done, room() + slice()));
    }
    isAwaitingModel = isOpen && answered == request.done && !isReadable();
    return frames;
  }

  /** Drops the request to a peer, and ignores that peer's replies to earlier ones. */
  void forget(int peer) {
    peers.remove(peer);
    if (request.peer == peer) {
      abandon();
    }
  }

  /** Forgets the exchange in progress, because the model is no longer current. */
  void abandon() {
    isOpen = false;
    isBlocked = false;
  }

  /** Returns the reply to which {@code frame} belongs; null if it answers no request. */
  IncomingSlices replyOf(FrameView frame) {
    Peer peer = peers.get(frame.source());
    long sequence = frame.pushSequence();
    boolean isAsked =
        peer != null && sequence >= peer.firstSequence() && sequence <= request.sequence;
    return isAsked ? peer.reply() : null;
  }

  /** Records the round of a request from another machine. */
  void onRequest(long sequence) {
    schedule.onHeard(context.model.fragment().roundOf(sequence));
  }

  /** Subtracts the move that has been decoded for {@code frame}. */
  void onMove(IncomingSlices reply, FrameView frame, int count, long nowNs) {
    context.applyMove(reply, frame.offset(), count, -1, frame.capacityIntegral());
    reply.done += count;
    if (reply.isComplete()) {
      context.complete(reply);
    }
    if (isOpen && reply.sequence == request.sequence) {
      onProgress(reply, nowNs);
    }
  }

  private void onProgress(IncomingSlices reply, long nowNs) {
    if (answered == 0) {
      firstReplyNs = nowNs;
      window.onFirstReply(nowNs - begunNs, context.steps() - begunSteps);
      firstReplied = reply.done;
      train = request.done;
      context.onRoundTrip(context.steps() - begunSteps);
    } else if (answered < train && reply.done >= train) {
      window.onTrain(
          nowNs - firstReplyNs,
          (double) (reply.done - firstReplied) / context.parameters,
          (double) context.modelBits / context.moveBits);
    }
    answered = reply.done;
    activeNs = nowNs;
    if (reply.isComplete()) {
      isOpen = false;
      timeout.sample(nowNs - begunNs);

      context.measured.addExchange(nowNs - begunNs, window.transferNs(nowNs - begunNs));
    }
  }

  private boolean mayBegin() {
    Delegates delegates = context.delegates;
    return rate > 0 && delegates.count() > 1 && delegates.rankOf(context.id) >= 0;
  }

  private void begin(long nowNs) {
    clockNs = Math.max(deadlineNs(), nowNs - (long) (BURST * NS_PER_SECOND / rate));
    draw = random.nextExponential();
    Delegates delegates = context.delegates;
    int rank = delegates.rankOf(context.id);
    Fragment fragment = context.model.fragment();
    int peer = delegates.at(schedule.advance(rank, delegates.count(), fragment.index()));
    long sequence = fragment.sequenceOf(schedule.round());
    if (!peers.containsKey(peer)) {
      peers.put(
          peer, new Peer(new IncomingSlices(context.parameters), new RequestWindow(), sequence));
    }
    window = peers.get(peer).window();
    // Machines that start at different slices rarely work on the same one at the same time.
    // Fragments are staggered already.
    int slices = (context.parameters - 1) / context.sliceValues() + 1;
    int start = (int) ((long) rank * slices / delegates.count()) * context.sliceValues();
    request.open(peer, sequence, fragment.count() > 1 ? 0 : start, context.model.versions().own());
    begun++;
    // The first estimates of the second moment differ most, so they are sent more often.
    if (begun % SECOND_MOMENT_PERIOD == 0
        || Long.bitCount(begun) == 1
        || context.steps() - momentSteps >= context.secondMomentSteps) {
      momentSteps = context.steps();
      AdamOptimizer adam = context.model.sharedAdam();
      momentOffset = adam != null && adam.secondMomentWeight() > 0 ? 0 : context.parameters;
    }
    isOpen = true;
    answered = 0;
    begunNs = nowNs;
    activeNs = nowNs;
    begunSteps = context.steps();
  }

  /** Returns the values that are missing until the window is full; a last slice may exceed it. */
  private int room() {
    // A train needs two slices.
    double limit = Math.max(window.share() * context.parameters, slice() + 1.0);
    if (context.model.maxWindow() < context.parameters) {
      limit = Math.min(limit, context.model.maxWindow() - slice());
    }
    double unsent = context.parameters - request.done;
    return (int) Math.ceil(Math.min(unsent, limit - (request.done - answered)));
  }

  private int slice() {
    return context.sliceValues();
  }

  private boolean isReadable() {
    return context.isReadable(request, slice());
  }

  private boolean sendNext() {
    int maxBytes = context.host.maxPayloadBytes(request.peer);
    if (maxBytes == ExchangeHost.NOT_CONNECTED) {
      context.count(LearnerCounter.PUSHES_NOT_CONNECTED);
      isOpen = false;
      return false;
    }
    boolean isSent = maxBytes != ExchangeHost.FULL && sendFrame(maxBytes);
    isBlocked = isOpen && !isSent;
    return isSent;
  }

  private boolean sendFrame(int maxBytes) {
    VersionVector own = context.model.versions();
    if (momentOffset < context.parameters) {
      return sendSecondMoment(maxBytes);
    }
    if (!request.hasSentVersions()) {
      return context.sendVersions(request, FrameKind.EXCHANGE_VERSIONS, slice(), maxBytes);
    }
    int offset = request.nextOffset();
    int count = context.plan(request, slice(), maxBytes, context.modelBits);
    ParameterVector theta = context.machineModel(offset, count);
    if (!context.model.guard().isSane(offset, context.view(theta, offset, count))) {
      context.count(LearnerCounter.PUSHES_ABANDONED);
      isOpen = false;
      return false;
    }
    ExchangeFrame frame = request.aim(context.frame, own, context.moveRate());
    frame.carry(
        FrameKind.EXCHANGE_PARAMETERS,
        offset,
        context.encode(theta, offset, count, context.modelBits));
    if (!context.host.send(frame)) {
      return false;
    }
    request.done += count;
    if (request.isComplete()) {
      context.onSent(request.peer);
    }
    return true;
  }

  /** Sends a slice in the format of {@code SecondMomentGossip}. */
  private boolean sendSecondMoment(int maxBytes) {
    AdamOptimizer adam = context.model.sharedAdam();
    int count = Math.min(context.parameters - momentOffset, maxBytes / Float.BYTES);
    long weight = Double.doubleToRawLongBits(adam.secondMomentWeight());
    ExchangeFrame frame =
        context.frame.aim(context.id, request.peer, weight, context.model.versions().own(), 0);
    ParameterView slice = context.view(adam.secondMoment(), momentOffset, count);
    boolean isSent = context.host.send(frame.carry(FrameKind.SECOND_MOMENT, momentOffset, slice));
    momentOffset += isSent ? count : 0;
    return isSent;
  }

  /** The state that is kept for each responder. */
  private record Peer(IncomingSlices reply, RequestWindow window, long firstSequence) {}
}
