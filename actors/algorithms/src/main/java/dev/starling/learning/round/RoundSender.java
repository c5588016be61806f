package dev.starling.learning.round;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.MessageOutbox;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.mixing.WholeModel;

/**
 * The send queue of a synchronous learner; the host takes one message at a time. A model is
 * attached when its message leaves, and the message is dropped if the model is no longer needed.
 * Used by one thread.
 */
final class RoundSender {
  /** The label reserved for a state transfer of the whole model. */
  static final long WHOLE_MODEL = 0;

  private final MessageOutbox outbox;
  private final RoundOffer offer;
  private final WholeModel whole;
  private final LearnerCounters counters;
  private final PeerMessage peerMessage = new PeerMessage();
  private long firstRound;
  private boolean isSending;
  private boolean isOfferLeaving;

  RoundSender(MessageOutbox outbox, RoundOffer offer, WholeModel whole, LearnerCounters counters) {
    this.outbox = outbox;
    this.offer = offer;
    this.whole = whole;
    this.counters = counters;
  }

  /** Whether the host is still reading the published vector. */
  boolean isOfferLeaving() {
    return isOfferLeaving;
  }

  void add(PeerMessage.Type type, int target, long label, long value) {
    outbox.add(type, target, label, value);
  }

  /** Queues a message like {@link #add}, unless an equal one is already queued. */
  void addOnce(PeerMessage.Type type, int target, long label, long value) {
    outbox.addOnce(type, target, label, value);
  }

  /** Sends the next queued message, unless one is in flight. */
  void sendNext(long nowNs, LearnerEffects effects) {
    while (!isSending && !outbox.isEmpty()) {
      outbox.poll(peerMessage);
      // A control message has no version, so that field carries the round; a model overwrites it.
      peerMessage.carryVersions(null, firstRound, 0);
      if (peerMessage.type() != PeerMessage.Type.MODEL || load(nowNs)) {
        isSending = true;
        effects.send(peerMessage);
      }
    }
  }

  /** Records the outcome of the message in flight. */
  void onSent(Offer outcome) {
    if (!isSending) {
      throw new IllegalStateException("no message is under way");
    }
    isSending = false;
    isOfferLeaving = false;
    if (peerMessage.type() == PeerMessage.Type.MODEL) {
      counters.count(outcome);
    }
  }

  /** Drops the queued messages, and has later ones announce the new epoch's first round. */
  void beginEpoch(long newFirstRound) {
    clear();
    firstRound = newFirstRound;
  }

  /** Drops the queued messages; the one in flight is unaffected. */
  void clear() {
    outbox.clear();
  }

  private boolean load(long nowNs) {
    if (peerMessage.sequence() == WHOLE_MODEL) {
      whole.fill(peerMessage);
    } else if (peerMessage.sequence() == offer.label() && offer.isFor(peerMessage.target())) {
      offer.fill(peerMessage, (int) peerMessage.value());
      offer.onSending(peerMessage.target(), nowNs);
      isOfferLeaving = true;
    } else {
      return false;
    }
    counters.increment(LearnerCounter.PUSHES_ASKED);
    return true;
  }
}
