package dev.starling.learning.round;

import dev.starling.algorithm.robust.Attack;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.params.Kernels;

/**
 * The current exchange of a synchronous round. The learner publishes its vector, and completes the
 * exchange once the vectors of all its in-neighbours have arrived. Used by one thread.
 */
final class RoundExchange {
  private final MixedModel model;
  private final Attack attack;
  private final MembershipEpoch epoch;
  private final RoundPlan plan;
  private final RoundReading reading;
  private final RoundOffer offer;
  private final RoundSum sum;
  private final RoundSender sender;
  private boolean isOffered;
  private boolean isBroken;

  RoundExchange(
      MixedModel model,
      Attack attack,
      MembershipEpoch epoch,
      RoundPlan plan,
      RoundReading reading,
      RoundOffer offer,
      RoundSum sum,
      RoundSender sender) {
    this.model = model;
    this.attack = attack;
    this.epoch = epoch;
    this.plan = plan;
    this.reading = reading;
    this.offer = offer;
    this.sum = sum;
    this.sender = sender;
  }

  /** Returns the label that identifies this exchange in frames. */
  long label() {
    return epoch.label(plan.exchange());
  }

  /** Whether the vector to be published is not finite. */
  boolean isBroken() {
    return isBroken;
  }

  /** Whether the learner has published its vector. */
  boolean isOffered() {
    return isOffered;
  }

  /** Whether all vectors have been added, including the learner's own. */
  boolean isComplete() {
    return sum.isComplete();
  }

  /** Discards all state of the previous membership epoch. */
  void beginEpoch() {
    offer.withdraw();
    isOffered = false;
    reading.beginEpoch();
  }

  /** Withdraws the published vector after the model was lost. */
  void abandon() {
    offer.withdraw();
    isBroken = false;
  }

  /**
   * Publishes the learner's current vector.
   *
   * @return false if the previous vector is still unacknowledged or being sent, or if this one is
   *     not finite
   */
  boolean offerOwn() {
    if (!offer.isFree() || sender.isOfferLeaving()) {
      return false;
    }
    if (plan.isFirstStage()) {
      plan.mixing().offer().write(model.theta(), offer.vector());
    } else {
      offer.vector().copyFrom(sum.vector());
    }
    // Compressed words can hold any bit pattern, so check the model instead.
    boolean isPacked = plan.mixing().isPacked();
    if (!Kernels.isSane(isPacked ? model.theta() : offer.vector(), Float.MAX_VALUE)) {
      isBroken = true;
      return false;
    }
    if (plan.isFirstStage()) {
      offer.publish(label(), plan.readers(), plan.mixing(), model.versions());
    } else {
      offer.publish(label(), plan.readers(), plan.mixing(), sum.versions());
    }
    if (!reading.isAsked()) {
      reading.ask();
    }
    sum.addOwn(offer);
    if (!isPacked) {
      attack.alter(offer.vector());
    }
    isOffered = true;
    reading.askResting();
    return true;
  }

  /** Applies the result of the exchange and advances to the next one. */
  void finish() {
    sum.finish();
    if (plan.isLastStage()) {
      plan.mixing().take().use(model.theta(), offer.vector(), sum.vector());
      model.versions().raise(sum.versions());
      model.check().forget();
      model.counters().increment(LearnerCounter.EXCHANGES_COMPLETED);
    }
    plan.advance();
    isOffered = false;
    reading.next();
  }
}
