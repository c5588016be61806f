package dev.starling.learning.exchange;

import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.push.LagSampler;
import dev.starling.params.ParameterVector;
import dev.starling.params.SliceQuantizer;
import dev.starling.random.RandomStream;
import dev.starling.version.VersionVector;

/**
 * The paired exchange between machines, as a pure state machine: nobody waits for it, and it runs
 * as fast as its rate and the link allow. It applies the rule of {@link ExchangeProtocol} to one
 * slice of the model after another, between the {@link Delegates} of two random machines:
 *
 * <pre>
 *  initiator i:   sends a slice of x_i
 *  responder j:   m = Q(w·(x_i − x_j));   x_j ← x_j + m;   returns m
 *  initiator i:   x_i ← x_i − m
 * </pre>
 *
 * <p>x is the {@link MachineMean}, and Q the {@link SliceQuantizer}. w is ½, or ¼ while j's own
 * request for that slice is unanswered, so that the two machines do not swap their values. Each
 * side applies the move to all learners of its machine, so the sum of all models is conserved,
 * which {@link dev.starling.algorithm.DriftCorrection} needs. Versions are merged when every
 * parameter has moved.
 *
 * <p>Unlike {@link ExchangeProtocol}, there is no handshake and no retransmission, because each
 * would cost a round trip. A lost reply acts like a push. A learner that has no model takes the
 * next request as a push, and answers with moves of zero.
 *
 * <p>The host passes frames to {@link #onFrame}, and calls {@link #poll} after them, when the link
 * has room again, and at {@link #deadlineNs}. Memory: {@link ExchangedModel#maxWindow} values for
 * each request in progress, at most eight. In the steady state nothing is allocated. Used by the
 * thread of its model.
 */
public final class MachineExchange implements AutoCloseable {
  /** Most values in a frame; the largest packet holds fewer. */
  public static final int MAX_SLICE = 1 << 16;

  private final ExchangeContext context;
  private final ExchangeInitiator initiator;
  private final ExchangeResponder responder;

  /**
   * @param measured receives the measurements for the node's controller
   * @param random draws the peers and the times; must differ between successive hosts of a learner
   */
  public MachineExchange(
      ExchangedModel model, ExchangeHost host, NodeMeasurements measured, RandomStream random) {
    context = new ExchangeContext(model, host, measured);
    initiator = new ExchangeInitiator(context, random);
    responder = new ExchangeResponder(context, initiator);
  }

  /** Returns whether frames of this kind belong to an exchange between machines. */
  public static boolean handles(FrameKind kind) {
    return kind == FrameKind.EXCHANGE_VERSIONS
        || kind == FrameKind.EXCHANGE_PARAMETERS
        || kind == FrameKind.REPLY_VERSIONS
        || kind == FrameKind.REPLY_MOVE;
  }

  /** Returns whether frames of this kind carry the result of an exchange to a learner. */
  public static boolean isMove(FrameKind kind) {
    return kind == FrameKind.MOVE || kind == FrameKind.MOVE_VERSIONS;
  }

  /** Returns whether frames of this kind occur only in runs whose machines exchange. */
  public static boolean isPartOf(FrameKind kind) {
    return handles(kind) || isMove(kind);
  }

  /** Applies a placement and a decision of the node's controller. Only a delegate initiates. */
  public void follow(Delegates delegates, NodeChoice choice, long nowNs) {
    context.secondMomentSteps = choice.secondMomentSteps();
    follow(delegates, choice.bits(), choice.exchangesPerSecond(), nowNs);
    context.moveBits = choice.moveBits();
  }

  /**
   * Applies a placement, a precision and a rate.
   *
   * @param exchangesPerSecond infinite to leave the timing to {@link
   *     ExchangedModel#tryBeginRequest}
   */
  public void follow(Delegates delegates, int bits, double exchangesPerSecond, long nowNs) {
    context.delegates = delegates;
    context.modelBits = bits;
    context.moveBits = bits;
    initiator.setRate(exchangesPerSecond, nowNs);
  }

  /** Drops the requests to and from a peer, such as one whose id another learner has taken. */
  public void forget(int peer) {
    initiator.forget(peer);
    responder.forget(peer);
  }

  /** Takes a frame of a kind that this class {@link #handles}; counts it if it is refused. */
  public void onFrame(FrameView frame, long nowNs) {
    LearnerCounter fault = faultOf(frame);
    if (fault == null) {
      fault = take(frame, nowNs);
    }
    if (fault != null) {
      context.count(fault);
    }
  }

  /** Sends replies and requests as far as the link takes them, and returns the number of frames. */
  public int poll(long nowNs) {
    if (context.delegates == null) {
      return 0;
    }
    if (!context.model.canExchange()) {
      initiator.abandon();
      return responder.poll();
    }
    // Replies go first: their requests only grow older while they wait.
    return responder.poll() + initiator.poll(nowNs);
  }

  /** Returns whether a frame is waiting for the link. */
  public boolean isBlocked() {
    return responder.isBlocked() || initiator.isBlocked();
  }

  /** Returns when {@link #poll} is due without a new frame; {@link Long#MAX_VALUE} for never. */
  public long deadlineNs() {
    return initiator.deadlineNs();
  }

  @Override
  public void close() {
    responder.close();
    context.close();
  }

  /** Returns the reason to refuse a frame by its form alone; null if there is none. */
  private LearnerCounter faultOf(FrameView frame) {
    VersionVector known = context.model.versions();
    if (frame.carriesVersions()) {
      boolean isValid = FrameValidator.isValidMetadata(frame, known);
      return isValid ? null : LearnerCounter.FRAMES_MALFORMED;
    }
    int count = countOf(frame);
    boolean fits =
        count > 0
            && count <= context.values.length()
            && frame.offset() >= 0
            && frame.offset() <= context.parameters - count;
    boolean hasMoveRate = frame.capacityIntegral() > 0 && frame.capacityIntegral() <= 1;
    return fits && hasMoveRate ? null : LearnerCounter.FRAMES_MALFORMED;
  }

  private static int countOf(FrameView frame) {
    return SliceQuantizer.count(frame.parameters(), frame.kind() == FrameKind.REPLY_MOVE);
  }

  private LearnerCounter take(FrameView frame, long nowNs) {
    FrameKind kind = frame.kind();
    boolean isRequest =
        kind == FrameKind.EXCHANGE_VERSIONS || kind == FrameKind.EXCHANGE_PARAMETERS;
    IncomingSlices message = isRequest ? responder.requestOf(frame) : initiator.replyOf(frame);
    if (message == null) {
      return LearnerCounter.FRAMES_STALE;
    }
    message.heardNs = nowNs;
    if (frame.carriesVersions()) {
      return takeVersions(message, frame);
    }
    int count = countOf(frame);
    if (!message.expects(frame, count) || (isRequest && !responder.hasRoom(message, count))) {
      return LearnerCounter.FRAMES_STALE;
    }
    ParameterVector similar =
        isRequest && context.model.canExchange()
            ? context.machineModel(frame.offset(), count)
            : null;
    if (!context.decode(frame.parameters(), similar, frame.offset())) {
      return LearnerCounter.FRAMES_INSANE;
    }
    if (isRequest) {
      responder.onSlice(message, frame, count);
    } else {
      initiator.onMove(message, frame, count, nowNs);
    }
    return null;
  }

  private LearnerCounter takeVersions(IncomingSlices message, FrameView frame) {
    VersionVector known = context.model.versions();
    if (message.isNew(frame)) {
      message.begin(frame, known);
    }
    if (!message.takeVersions(frame)) {
      return LearnerCounter.FRAMES_STALE;
    }
    LagSampler.sample(frame, known, true, context.measured);
    return null;
  }
}
