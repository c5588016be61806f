package dev.starling.learning.round;

import dev.starling.algorithm.robust.Attack;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.params.Kernels;

/**
 * The next exchange: a learner offers what it has, and makes the exchange when all that it reads is
 * there too. Used by one thread.
 */
final class RoundExchange {
  private final MixedModel model;
  private final Attack attack;
  private final MembershipEpoch epoch;
  private final RoundPlan plan;
  private final RoundReading reading;
  private final RoundOffer offer;
  private final RoundSum sum;
  private final RoundSender post;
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
      RoundSender post) {
    this.model = model;
    this.attack = attack;
    this.epoch = epoch;
    this.plan = plan;
    this.reading = reading;
    this.offer = offer;
    this.sum = sum;
    this.post = post;
  }

  /** What frames call it. */
  long label() {
    return epoch.label(plan.exchange());
  }

  /** Whether what the learner would offer is not finite. */
  boolean isBroken() {
    return isBroken;
  }

  /** Whether the learner offers its part. */
  boolean isOffered() {
    return isOffered;
  }

  /** Whether all is there, the learner's own part too. */
  boolean isComplete() {
    return sum.isComplete();
  }

  /** An epoch begins, and nothing of the one before counts. */
  void beginEpoch() {
    offer.withdraw();
    isOffered = false;
    reading.beginEpoch();
  }

  /** The model is gone, and with it what was offered of it. */
  void abandon() {
    offer.withdraw();
    isBroken = false;
  }

  /**
   * Offers what the learner has now.
   *
   * @return false where it cannot yet, since not all have what it offered before, or never will
   */
  boolean offerOwn() {
    if (!offer.isFree() || post.isOfferLeaving()) {
      return false;
    }
    if (plan.isFirstStage()) {
      plan.mixing().offer().write(model.theta(), offer.vector());
    } else {
      offer.vector().copyFrom(sum.vector());
    }
    // Words may look like anything; there, the model tells.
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

  /** Makes the exchange, and goes on to the next one. */
  void finish() {
    sum.finish();
    if (plan.isLastStage()) {
      plan.mixing().take().use(model.theta(), offer.vector(), sum.vector());
      model.versions().raise(sum.versions());
      model.check().forget();
      model.counters().exchanges().completed++;
    }
    plan.advance();
    isOffered = false;
    reading.next();
  }
}
