package dev.starling.learning.exchange;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.MessageOutbox;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.params.Kernels;
import dev.starling.version.Version;

/**
 * The initiator side of {@link ExchangeProtocol}, with at most one exchange at a time. It keeps no
 * copy of the model, only how much of the difference it has subtracted from θ, so that each slice
 * is applied once. Used by one thread.
 */
final class StartedExchange {
  private static final int UNKNOWN = -1;

  /** Number of recent requests whose answers are timed. */
  private static final int TIMED_REQUESTS = 8;

  private final MixedModel model;
  private final MessageOutbox outbox;
  private final LearnerCounters counters;
  private final FrameValidator validator;

  /** From a request to its grant or refusal. */
  private final ExchangeTimeout handshake;

  /** From the model to the first frame of the difference; longer on a slow link. */
  private final ExchangeTimeout transfer;

  private final SourceMetadata metadata = new SourceMetadata();

  /** Start times of the recent requests by id modulo the length, and the ids still unanswered. */
  private final long[] requestNs = new long[TIMED_REQUESTS];

  private final long[] requestIds = new long[TIMED_REQUESTS];

  private Phase phase = Phase.IDLE;
  private int peer;
  private long id;
  private long ticket;
  private long begunNs;
  private long heardNs;
  private long modelSentNs;
  private int taken;
  private int end;
  private boolean hasMetadata;

  /** Whether the next frame of the difference measures a round trip from {@link #modelSentNs}. */
  private boolean isTimed;

  StartedExchange(
      MixedModel model,
      MessageOutbox outbox,
      FrameValidator validator,
      long timeoutNs,
      int incarnation) {
    this.model = model;
    this.outbox = outbox;
    this.counters = model.counters();
    this.validator = validator;
    handshake = new ExchangeTimeout(timeoutNs);
    transfer = new ExchangeTimeout(timeoutNs);
    this.id = Version.of(incarnation, 0);
  }

  /** Returns how long a peer may need for any reply. */
  long longestTimeoutNs() {
    return Math.max(handshake.timeoutNs(), transfer.timeoutNs());
  }

  boolean isOpen() {
    return phase != Phase.IDLE;
  }

  /** Returns the number of the last exchange started; it increases across incarnations. */
  long id() {
    return id;
  }

  /**
   * Continues exchange numbers above {@code saved}, unless this incarnation's are already higher.
   */
  void restoreId(long saved) {
    id = Math.max(id, saved);
  }

  void begin(int newPeer, long nowNs) {
    peer = newPeer;
    id++;
    phase = Phase.ASKING;
    begunNs = nowNs;
    requestIds[(int) (id % TIMED_REQUESTS)] = id;
    requestNs[(int) (id % TIMED_REQUESTS)] = nowNs;
    heardNs = nowNs;
    counters.increment(LearnerCounter.EXCHANGES_BEGUN);
    outbox.add(PeerMessage.Type.REQUEST, peer, id, 0);
  }

  /** On timeout, abandons an unanswered request or requests the missing difference again. */
  void onTick(long nowNs) {
    boolean isAsking = phase == Phase.ASKING;
    if (!isOpen() || nowNs - heardNs <= (isAsking ? handshake.timeoutNs() : longestTimeoutNs())) {
      return;
    }
    (isAsking ? handshake : transfer).expire();
    if (phase == Phase.ASKING) {
      counters.increment(LearnerCounter.EXCHANGES_UNANSWERED);
      phase = Phase.IDLE;
    } else {
      counters.increment(LearnerCounter.EXCHANGE_QUERIES);
      isTimed = false;
      heardNs = nowNs;
      outbox.add(PeerMessage.Type.QUERY, peer, ticket, taken);
    }
  }

  void onGrant(FrameView frame, long nowNs) {
    timeAnswer(frame, nowNs);
    if (phase == Phase.ASKING && isAnswer(frame)) {

      isTimed = true;
      modelSentNs = nowNs;
      phase = Phase.GRANTED;
      ticket = frame.value();
      heardNs = nowNs;
      taken = 0;
      end = UNKNOWN;
      hasMetadata = false;
      outbox.add(PeerMessage.Type.MODEL, peer, ticket, 0);
    } else {
      counters.increment(LearnerCounter.FRAMES_STALE);
      if (!holds(frame.source(), frame.value())) {
        // The grant came too late: release the responder's slot for another exchange.
        outbox.add(PeerMessage.Type.RECEIPT, frame.source(), frame.value(), 0);
      }
    }
  }

  void onRefusal(FrameView frame, long nowNs) {
    timeAnswer(frame, nowNs);
    if (phase == Phase.ASKING && isAnswer(frame)) {

      counters.increment(LearnerCounter.EXCHANGES_REFUSED);
      phase = Phase.IDLE;
    } else {
      counters.increment(LearnerCounter.FRAMES_STALE);
    }
  }

  void onGone(FrameView frame) {
    if (holds(frame.source(), frame.pushSequence())) {
      counters.increment(LearnerCounter.EXCHANGES_VOIDED);
      phase = Phase.IDLE;
    } else {
      counters.increment(LearnerCounter.FRAMES_STALE);
    }
  }

  /** Restarts the timeout after the model was sent, or failed to be sent. */
  void onModelSent(long nowNs) {
    modelSentNs = nowNs;
    heardNs = nowNs;
  }

  /** Ends an exchange whose request could not be sent. */
  void onRequestUnsent() {
    if (phase == Phase.ASKING) {
      counters.increment(LearnerCounter.EXCHANGES_UNANSWERED);
      phase = Phase.IDLE;
    }
  }

  GossipProtocol.Mixed onDifference(FrameView frame, long nowNs, LearnerEffects effects) {
    if (!holds(frame.source(), frame.pushSequence())) {
      counters.increment(LearnerCounter.FRAMES_STALE);
      if (frame.kind() == FrameKind.DIFFERENCE) {
        // The ticket belongs to a finished exchange whose receipt did not reach the peer.
        outbox.add(PeerMessage.Type.RECEIPT, frame.source(), frame.pushSequence(), 0);
      }
      return GossipProtocol.Mixed.NOTHING;
    }
    // A frame without data may be a reminder, which is a retransmission and must not be timed.
    if (isTimed && frame.kind() != FrameKind.DIFFERENCE) {
      isTimed = false;
      transfer.sample(nowNs - modelSentNs);
    }
    heardNs = nowNs;
    switch (frame.kind()) {
      case DIFFERENCE -> learnEnd(frame);
      case DIFFERENCE_VERSIONS -> takeVersions(frame);
      default -> takeParameters(frame);
    }
    return taken == end ? finish(nowNs, effects) : GossipProtocol.Mixed.NOTHING;
  }

  /** Abandons the current exchange unless its peer is in {@code peers}. */
  void keepOnly(LivePeers peers) {
    if (isOpen() && !peers.contains(peer)) {
      abandon();
    }
  }

  void abandon() {
    if (phase == Phase.GRANTED) {
      counters.increment(LearnerCounter.EXCHANGES_ABANDONED);
    }
    phase = Phase.IDLE;
  }

  /** Whether the queued model message {@code peerMessage} still needs to be sent. */
  boolean isStillOffered(PeerMessage peerMessage) {
    return holds(peerMessage.target(), peerMessage.sequence()) && end == UNKNOWN && taken == 0;
  }

  /**
   * Times a late answer too: a request is never repeated, and omitting it would bias the estimate.
   */
  private void timeAnswer(FrameView frame, long nowNs) {
    int at = Math.floorMod(frame.pushSequence(), TIMED_REQUESTS);
    if (requestIds[at] != 0 && requestIds[at] == frame.pushSequence()) {
      requestIds[at] = 0;
      handshake.sample(nowNs - requestNs[at]);
    }
  }

  private boolean isAnswer(FrameView frame) {
    return frame.source() == peer && frame.pushSequence() == id;
  }

  private boolean holds(int source, long itsTicket) {
    return phase == Phase.GRANTED && source == peer && itsTicket == ticket;
  }

  private void learnEnd(FrameView frame) {
    if (frame.value() >= taken && frame.value() <= model.parameters()) {
      end = (int) frame.value();
    } else {
      model.counters().increment(LearnerCounter.FRAMES_MALFORMED);
    }
  }

  private void takeVersions(FrameView frame) {
    if (!hasMetadata) {
      metadata.begin(frame, model.versions());
      hasMetadata = true;
    }
    if (validator.claimsFutureVersion(frame)) {
      model.counters().increment(LearnerCounter.FRAMES_IMPOSSIBLE);
    } else if (metadata.expects(frame)) {
      metadata.take(frame);
    } else {
      counters.increment(LearnerCounter.FRAMES_STALE);
    }
  }

  private void takeParameters(FrameView frame) {
    if (frame.offset() != taken) {
      // A duplicate, or an earlier frame was lost and will be requested again.
      counters.increment(LearnerCounter.FRAMES_STALE);
    } else if (!model.guard().isSane(frame.offset(), frame.parameters())) {
      model.counters().increment(LearnerCounter.FRAMES_INSANE);
    } else {
      Kernels.axpy(-1, frame.parameters(), model.theta(), taken);
      taken += frame.length();
      model.counters().increment(LearnerCounter.FRAMES_MIXED);
    }
  }

  private GossipProtocol.Mixed finish(long nowNs, LearnerEffects effects) {
    phase = Phase.IDLE;
    counters.increment(LearnerCounter.EXCHANGES_COMPLETED);
    model.gossip().onSent(nowNs - begunNs);
    outbox.add(PeerMessage.Type.RECEIPT, peer, ticket, 0);
    if (end < model.parameters() || !hasMetadata || !metadata.isComplete()) {
      model.counters().increment(LearnerCounter.PUSHES_PARTIAL);
      return GossipProtocol.Mixed.NOTHING;
    }
    model.learn(metadata, ExchangeProtocol.WEIGHT, false, effects);
    return GossipProtocol.Mixed.MODEL;
  }

  private enum Phase {
    /** No exchange is in progress. */
    IDLE,
    /** The request is pending; neither model has changed. */
    ASKING,
    /** The model is queued or sent, and the peer may have added a difference to its own. */
    GRANTED
  }
}
