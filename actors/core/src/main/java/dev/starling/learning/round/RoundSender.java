package dev.starling.learning.round;

import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.MessageOutbox;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.mixing.WholeModel;

/**
 * What a learner in rounds sends, one message at a time, as a host takes them. Models are filled in
 * as they leave, and left out where nobody wants them any more. Used by one thread.
 */
final class RoundSender {
  /** Stands for an exchange where a whole model is asked for. */
  static final long WHOLE_MODEL = 0;

  private final MessageOutbox outbox;
  private final RoundOffer offer;
  private final WholeModel whole;
  private final LearnerCounters counters;
  private final PeerMessage peerMessage = new PeerMessage();
  private boolean isSending;
  private boolean isOfferLeaving;

  RoundSender(MessageOutbox outbox, RoundOffer offer, WholeModel whole, LearnerCounters counters) {
    this.outbox = outbox;
    this.offer = offer;
    this.whole = whole;
    this.counters = counters;
  }

  /** Whether the host reads what is offered, or was offered last. */
  boolean isOfferLeaving() {
    return isOfferLeaving;
  }

  void add(PeerMessage.Type type, int target, long label, long value) {
    outbox.add(type, target, label, value);
  }

  /** As {@link #add}, unless the same waits already. */
  void addOnce(PeerMessage.Type type, int target, long label, long value) {
    outbox.addOnce(type, target, label, value);
  }

  /** Sends what waits, unless something is under way. */
  void sendNext(LearnerEffects effects) {
    while (!isSending && !outbox.isEmpty()) {
      outbox.poll(peerMessage);
      if (peerMessage.type() != PeerMessage.Type.MODEL || load()) {
        isSending = true;
        effects.send(peerMessage);
      }
    }
  }

  /** What was under way has been dealt with. */
  void onSent(Offer outcome) {
    if (!isSending) {
      throw new IllegalStateException("no parcel is under way");
    }
    isSending = false;
    isOfferLeaving = false;
    if (peerMessage.type() == PeerMessage.Type.MODEL) {
      counters.count(outcome);
    }
  }

  /** Forgets what waits; what is under way goes on. */
  void clear() {
    outbox.clear();
  }

  private boolean load() {
    if (peerMessage.sequence() == WHOLE_MODEL) {
      whole.fill(peerMessage);
    } else if (peerMessage.sequence() == offer.label() && offer.isFor(peerMessage.target())) {
      offer.fill(peerMessage, (int) peerMessage.value());
      isOfferLeaving = true;
    } else {
      return false;
    }
    counters.pushesAsked++;
    return true;
  }
}
