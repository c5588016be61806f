package dev.starling.learning.round;

import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.Parcel;
import dev.starling.learning.message.ParcelOutbox;
import dev.starling.learning.mixing.WholeModel;

/**
 * What a learner in rounds sends, one parcel at a time, as a host takes them. Models are filled in
 * as they leave, and left out where nobody wants them any more. Used by one thread.
 */
final class RoundPost {
  /** Stands for an exchange where a whole model is asked for. */
  static final long WHOLE_MODEL = 0;

  private final ParcelOutbox outbox;
  private final RoundOffer offer;
  private final WholeModel whole;
  private final LearnerCounters counters;
  private final Parcel parcel = new Parcel();
  private boolean isSending;
  private boolean isOfferLeaving;

  RoundPost(ParcelOutbox outbox, RoundOffer offer, WholeModel whole, LearnerCounters counters) {
    this.outbox = outbox;
    this.offer = offer;
    this.whole = whole;
    this.counters = counters;
  }

  /** Whether the host reads what is offered, or was offered last. */
  boolean isOfferLeaving() {
    return isOfferLeaving;
  }

  void add(Parcel.Type type, int target, long label, long value) {
    outbox.add(type, target, label, value);
  }

  /** As {@link #add}, unless the same waits already. */
  void addOnce(Parcel.Type type, int target, long label, long value) {
    outbox.addOnce(type, target, label, value);
  }

  /** Sends what waits, unless something is under way. */
  void sendNext(LearnerEffects effects) {
    while (!isSending && !outbox.isEmpty()) {
      outbox.poll(parcel);
      if (parcel.type() != Parcel.Type.MODEL || load()) {
        isSending = true;
        effects.send(parcel);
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
    if (parcel.type() == Parcel.Type.MODEL) {
      counters.count(outcome);
    }
  }

  /** Forgets what waits; what is under way goes on. */
  void clear() {
    outbox.clear();
  }

  private boolean load() {
    if (parcel.sequence() == WHOLE_MODEL) {
      whole.fill(parcel);
    } else if (parcel.sequence() == offer.label() && offer.isFor(parcel.target())) {
      offer.fill(parcel, (int) parcel.value());
      isOfferLeaving = true;
    } else {
      return false;
    }
    counters.pushesAsked++;
    return true;
  }
}
