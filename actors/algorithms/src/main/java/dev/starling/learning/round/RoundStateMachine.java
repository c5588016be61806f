package dev.starling.learning.round;

import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.RoundTimeout;
import dev.starling.params.Kernels;
import dev.starling.topology.Topology;

/**
 * The state machine of a synchronous learner: decides when each exchange runs and when a new
 * membership epoch begins. In an exchange the learner publishes its vector, and goes on once the
 * vectors of all its in-neighbours have arrived. Used by one thread.
 */
final class RoundStateMachine {
  private final MixedModel model;
  private final RoundAlgorithm algorithm;
  private final Topology topology;
  private final LivePeers peers;
  private final RoundTimeout timeout;
  private final RoundOffer offer;
  private final RoundSender sender;
  private final RoundPlan plan;
  private final MembershipEpoch epoch = new MembershipEpoch();
  private final RoundReading reading;
  private final RoundSum sum;
  private final RoundReaders readers;

  /** Whether the learner has finished training; it keeps mixing for peers that have not. */
  private boolean isResting;

  /** Whether the learner has restarted and has not mixed with any peer since. */
  private boolean isBack;

  /** Whether the learner has published its vector for the current exchange. */
  private boolean isOffered;

  private boolean isUpdateOpen;
  private boolean isBroken;

  RoundStateMachine(
      MixedModel model,
      RoundAlgorithm algorithm,
      Topology topology,
      LivePeers peers,
      RoundTimeout timeout,
      RoundOffer offer,
      RoundSum sum,
      RoundSender sender) {
    this.model = model;
    this.algorithm = algorithm;
    this.topology = topology;
    this.peers = peers;
    this.timeout = timeout;
    this.offer = offer;
    this.sum = sum;
    this.sender = sender;
    plan = new RoundPlan(algorithm, topology);
    reading = new RoundReading(model.counters(), epoch, plan, sum, sender);
    readers = new RoundReaders(model.counters(), epoch, offer, sender);
  }

  /** Returns the label of the next exchange; 0 before the first membership epoch. */
  long label() {
    return epoch.number() == 0 ? 0 : exchangeLabel();
  }

  private long exchangeLabel() {
    return epoch.label(plan.exchange());
  }

  /** Whether the next update must wait until the previous round is mixed. */
  boolean isUpdateOpen() {
    return isUpdateOpen;
  }

  /** Whether the update that precedes the next exchange is done. */
  boolean isUpdated() {
    return plan.isDue();
  }

  /** Whether the vector to be published is not finite. */
  boolean isBroken() {
    return isBroken;
  }

  /** Sets whether the learner has finished training. */
  void rest(boolean isFinished) {
    isResting = isFinished;
  }

  void onUpdate() {
    plan.onUpdate();
    isUpdateOpen = plan.isDue();
  }

  /**
   * Joins the rounds. A new learner enters the first round, where its peers can wait for it. A
   * restarted learner cannot enter an epoch in progress, so it starts a new one.
   */
  void join() {
    isBack = model.versions().own() != 0;
    beginEpoch(isBack ? epoch.number() + 1 : Math.max(1, epoch.number()), plan.position());
  }

  /** Starts a new epoch if the membership has changed, and returns whether it did. */
  boolean regroup() {
    if (epoch.members().areAllOf(peers)) {
      return false;
    }
    beginEpoch(epoch.number() + 1, plan.position());
    return true;
  }

  /** Raises the epoch number to that of a peer's {@code label}, if that is higher. */
  void hearOf(long label) {
    epoch.hearOf(label);
  }

  /** Returns the round with which a new epoch should continue. */
  long position() {
    return plan.position();
  }

  /** Sets the saved {@link #position()}, before {@link #join()}. */
  void restore(long position) {
    plan.restore(position);
  }

  void abandon() {
    isUpdateOpen = false;
    isBroken = false;
    offer.withdraw();
    readers.forget();
  }

  private void beginEpoch(long next, long firstRound) {
    algorithm.restart(next == 1);
    epoch.begin(
        next, firstRound, new RoundMembers(model.versions().owner(), topology, peers, algorithm));
    plan.begin(epoch.members(), firstRound, isUpdateOpen);
    isUpdateOpen = isUpdateOpen && plan.isDue();
    sender.beginEpoch(firstRound);
    offer.withdraw();
    isOffered = false;
    reading.beginEpoch();
    readers.beginEpoch();
    if (!isResting || isUpdateOpen) {
      reading.ask();
    }
  }

  /** Completes as many exchanges as possible without waiting. */
  void advance() {
    while (isDue() && isOffering() && sum.isComplete() && isUseful()) {
      timeout.decay();
      isBack = isBack && reading.isAlone();
      finishExchange();
      if (plan.isFirstStage() && (!isResting || plan.isDue())) {
        reading.ask();
      }
    }
    isUpdateOpen = isUpdateOpen && isHeld();
  }

  /** Whether the exchange's result is needed now, rather than after further overlapping updates. */
  private boolean isUseful() {
    return !plan.isLastStage() || isTakeDue();
  }

  private boolean isTakeDue() {
    return isResting || plan.isTakeDue();
  }

  /** Whether the next update must wait, as it must until the previous one's model is published. */
  private boolean isHeld() {
    boolean isYetToOffer = plan.isFirstStage() && !isOffered;
    return plan.isDue() && (isYetToOffer || isTakeDue());
  }

  /** Whether the next exchange is due. A finished learner takes part as long as a peer needs it. */
  private boolean isDue() {
    if (isResting && !plan.isDue() && readers.need(exchangeLabel())) {
      plan.skipUpdate();
    }
    return plan.isDue();
  }

  private boolean isOffering() {
    if (!isOffered && offerOwn()) {
      readers.answerWaiting();
    }
    return isOffered;
  }

  /**
   * Publishes the learner's current vector.
   *
   * @return false if the previous vector is still unacknowledged or being sent, or if this one is
   *     not finite
   */
  private boolean offerOwn() {
    if (!offer.isFree() || sender.isOfferLeaving()) {
      return false;
    }
    if (plan.mixing().arrays().isPresent()) {
      offer.putArrays(plan.mixing().arrays().get().make().apply(model.theta()));
    } else if (plan.isFirstStage()) {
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
      offer.publish(exchangeLabel(), plan.readers(), plan.mixing(), model.versions());
    } else {
      offer.publish(exchangeLabel(), plan.readers(), plan.mixing(), sum.versions());
    }
    if (!reading.isAsked()) {
      reading.ask();
    }
    sum.addOwn(offer);
    if (!isPacked) {
      algorithm.attack().alter(offer.vector());
    }
    isOffered = true;
    reading.askResting();
    return true;
  }

  /** Applies the result of the exchange and advances to the next one. */
  private void finishExchange() {
    sum.finish();
    if (plan.isLastStage()) {
      plan.mixing()
          .arrays()
          .ifPresentOrElse(
              arrays ->
                  arrays.take().accept(model.theta(), sum.arrays(model.versions().owner(), offer)),
              () -> plan.mixing().take().use(model.theta(), offer.vector(), sum.vector()));
      model.versions().raise(sum.versions());
      model.check().forget();
      model.counters().increment(LearnerCounter.EXCHANGES_COMPLETED);
    }
    plan.advance();
    isOffered = false;
    reading.next();
  }

  /** Requests missing data again, and queries readers that have not acknowledged. */
  void remind() {
    reading.remind();
    if (!isOffered) {
      readers.remind();
    }
  }

  /** Handles a peer's frame, which the caller has validated. */
  void onFrame(FrameView frame, long nowNs) {
    switch (frame.kind()) {
      case REQUEST -> {
        if (agrees(frame)) {
          readers.onRequest(frame, exchangeLabel(), isResting, timeout.roundTripNs(), nowNs);
        }
      }
      case MODEL_VERSIONS, MODEL_PARAMETERS, PACKED_MODEL -> {
        boolean isKnown = reading.has(frame);
        if (reading.add(frame)) {
          timeout.onProgress(nowNs);
        } else if (isKnown) {
          timeout.onDuplicate();
        }
      }
      case RECEIPT -> offer.onReceipt(frame.source(), frame.pushSequence(), timeout, nowNs);
      case QUERY -> {
        if (agrees(frame)) {
          readers.want(frame.pushSequence());
          reading.onQuery(frame);
        }
      }
      // The source has finished training or is ahead of this learner; agrees() handles the latter.
      case GONE -> {
        if (agrees(frame)) {
          reading.onResting(frame, isOffered);
        }
      }
      default -> model.counters().increment(LearnerCounter.FRAMES_MALFORMED);
    }
  }

  /**
   * Whether the sender has the same membership view, epoch and first round. Adopts the sender's
   * epoch if that is higher.
   */
  private boolean agrees(FrameView frame) {
    if (!epoch.hasMembersOf(frame)) {
      model.counters().increment(LearnerCounter.FRAMES_STALE);
      return false;
    }
    long its = MembershipEpoch.numberIn(frame.pushSequence());
    long itsFirstRound = frame.sourceVersion();
    if (its > epoch.number() && itsFirstRound >= epoch.firstRound()) {
      beginEpoch(its, itsFirstRound);
    } else if (its >= epoch.number() && itsFirstRound != epoch.firstRound()) {
      // The later round wins. It needs a new epoch, so that a label never stands for two exchanges.
      beginEpoch(its + 1, Math.max(itsFirstRound, epoch.firstRound()));
    }
    if (its < epoch.number()) {
      sender.addOnce(PeerMessage.Type.QUERY, frame.source(), exchangeLabel(), epoch.value(0));
    }
    if (isBack && its == epoch.number() && frame.pushSequence() > exchangeLabel()) {
      // The peers missed this learner's restart, and are in the middle of an epoch that it cannot
      // enter.
      isBack = false;
      beginEpoch(epoch.number() + 1, plan.position());
    }
    return its == epoch.number();
  }
}
