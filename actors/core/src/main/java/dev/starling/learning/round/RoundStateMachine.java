package dev.starling.learning.round;

import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.RoundTimeout;
import dev.starling.topology.Topology;

/**
 * Where a learner is in the rounds: when it makes which exchange, and when all begin an epoch. Used
 * by one thread.
 */
final class RoundStateMachine {
  private final MixedModel model;
  private final RoundAlgorithm algorithm;
  private final Topology topology;
  private final LivePeers peers;
  private final RoundTimeout patience;
  private final RoundOffer offer;
  private final RoundSender post;
  private final RoundPlan plan;
  private final MembershipEpoch epoch = new MembershipEpoch();
  private final RoundReading reading;
  private final RoundExchange exchange;
  private final RoundReaders readers;

  /** Whether the learner has made its last update; it mixes on for those who have not. */
  private boolean isResting;

  /** Whether the learner was there before, and has mixed with nobody since it came back. */
  private boolean isBack;

  private boolean isUpdateOpen;

  RoundStateMachine(
      MixedModel model,
      RoundAlgorithm algorithm,
      Topology topology,
      LivePeers peers,
      RoundTimeout patience,
      RoundOffer offer,
      RoundSum sum,
      RoundSender post) {
    this.model = model;
    this.algorithm = algorithm;
    this.topology = topology;
    this.peers = peers;
    this.patience = patience;
    this.offer = offer;
    this.post = post;
    plan = new RoundPlan(algorithm);
    reading = new RoundReading(model.counters(), epoch, plan, sum, post);
    exchange = new RoundExchange(model, algorithm.attack(), epoch, plan, reading, offer, sum, post);
    readers = new RoundReaders(model.counters().exchanges(), epoch, offer, post);
  }

  /** What frames call the next exchange; 0 before the first one. */
  long label() {
    return epoch.number() == 0 ? 0 : exchange.label();
  }

  /** Whether the next update waits until what belongs to the last one is mixed. */
  boolean isUpdateOpen() {
    return isUpdateOpen;
  }

  /** Whether the update before the next exchange is made. */
  boolean isUpdated() {
    return plan.isDue();
  }

  boolean isBroken() {
    return exchange.isBroken();
  }

  /** The learner makes no more updates, or does. */
  void rest(boolean isFinished) {
    isResting = isFinished;
  }

  void onUpdate() {
    plan.onUpdate();
    isUpdateOpen = plan.isDue();
  }

  /**
   * The learner takes part from now on. Others may wait for one that is new in the first round. One
   * that was there before cannot go on where they are.
   */
  void join() {
    isBack = model.versions().own() != 0;
    beginEpoch(isBack ? epoch.number() + 1 : Math.max(1, epoch.number()));
  }

  /** Begins an epoch if others are there now; whether it did. */
  boolean regroup() {
    if (epoch.members().areAllOf(peers)) {
      return false;
    }
    beginEpoch(epoch.number() + 1);
    return true;
  }

  /** Others are in an epoch at least as late as that of {@code label}. */
  void hearOf(long label) {
    epoch.hearOf(label);
  }

  /** The learner takes no part any more. */
  void abandon() {
    isUpdateOpen = false;
    exchange.abandon();
    readers.forget();
  }

  private void beginEpoch(long next) {
    algorithm.restart(next == 1);
    epoch.begin(next, new RoundMembers(model.versions().owner(), topology, peers, algorithm));
    plan.begin(epoch.members(), isUpdateOpen);
    isUpdateOpen = isUpdateOpen && plan.isDue();
    post.clear();
    exchange.beginEpoch();
    readers.beginEpoch();
    if (!isResting || isUpdateOpen) {
      reading.ask();
    }
  }

  /** Goes as far as it can without waiting. */
  void advance() {
    while (isDue() && isOffering() && exchange.isComplete() && isUseful()) {
      patience.ease();
      isBack = isBack && reading.isAlone();
      exchange.finish();
      if (plan.isFirstStage() && (!isResting || plan.isDue())) {
        reading.ask();
      }
    }
    isUpdateOpen = isUpdateOpen && isHeld();
  }

  /** Whether what comes of the exchange is for now, and not for after some more updates. */
  private boolean isUseful() {
    return !plan.isLastStage() || isTakeDue();
  }

  private boolean isTakeDue() {
    return isResting || plan.isTakeDue();
  }

  /** What is offered is the model as it was at that update, so it is written before the next. */
  private boolean isHeld() {
    boolean isYetToOffer = plan.isFirstStage() && !exchange.isOffered();
    return plan.isDue() && (isYetToOffer || isTakeDue());
  }

  /** A learner that is through takes part for as long as somebody needs it. */
  private boolean isDue() {
    if (isResting && !plan.isDue() && readers.need(exchange.label())) {
      plan.skipUpdate();
    }
    return plan.isDue();
  }

  private boolean isOffering() {
    if (!exchange.isOffered() && exchange.offerOwn()) {
      readers.answerWaiting();
    }
    return exchange.isOffered();
  }

  /** Asks again for what is missing, or those who have not said that they have all. */
  void remind() {
    reading.remind();
    if (!exchange.isOffered()) {
      readers.remind();
    }
  }

  /** A frame of another learner in rounds, which is well formed. */
  void onFrame(FrameView frame, long nowNs) {
    switch (frame.kind()) {
      case REQUEST -> {
        if (agrees(frame)) {
          readers.onRequest(frame, exchange.label(), isResting);
        }
      }
      case MODEL_VERSIONS, MODEL_PARAMETERS, PACKED_MODEL -> {
        boolean isKnown = reading.has(frame);
        if (reading.add(frame)) {
          patience.hearNext(nowNs);
        } else if (isKnown) {
          patience.hearAgain();
        }
      }
      case RECEIPT -> offer.onReceipt(frame.source(), frame.pushSequence());
      case QUERY -> {
        if (agrees(frame)) {
          readers.want(frame.pushSequence());
          reading.onQuery(frame);
        }
      }
      // The source is through, or further on than this learner; agrees looks at the latter.
      case GONE -> {
        if (agrees(frame)) {
          reading.onResting(frame, exchange.isOffered());
        }
      }
      default -> model.counters().framesMalformed++;
    }
  }

  /**
   * Whether both think the same of who is there, and are in one epoch, which this may bring about.
   */
  private boolean agrees(FrameView frame) {
    if (!epoch.hasMembersOf(frame)) {
      model.counters().exchanges().stale++;
      return false;
    }
    long its = MembershipEpoch.numberIn(frame.pushSequence());
    if (its > epoch.number()) {
      beginEpoch(its);
    } else if (its < epoch.number()) {
      post.addOnce(PeerMessage.Type.QUERY, frame.source(), exchange.label(), epoch.value(0));
    }
    if (isBack && its == epoch.number() && frame.pushSequence() > exchange.label()) {
      // The others never saw it go, and are in the middle of an epoch that it cannot enter.
      isBack = false;
      beginEpoch(epoch.number() + 1);
    }
    return its == epoch.number();
  }
}
