package dev.starling.learning.round;

import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.PeerMessage;

/**
 * The receiving side of the next exchange. Requests the in-neighbours' vectors, possibly while the
 * preceding update is still running, and accumulates them. Used by one thread.
 */
final class RoundReading {
  /** Flag in a request's value: the requester is still running the update before that exchange. */
  static final long EARLY = 1L << (Integer.SIZE - 1);

  private final LearnerCounters counters;
  private final MembershipEpoch epoch;
  private final RoundPlan plan;
  private final RoundSum sum;
  private final RoundSender sender;
  private boolean isAsked;

  /** True if an in-neighbour has finished training and serves models only on request. */
  private boolean hasResting;

  RoundReading(
      LearnerCounters counters,
      MembershipEpoch epoch,
      RoundPlan plan,
      RoundSum sum,
      RoundSender sender) {
    this.counters = counters;
    this.epoch = epoch;
    this.plan = plan;
    this.sum = sum;
    this.sender = sender;
  }

  private long label() {
    return epoch.label(plan.exchange());
  }

  boolean isAsked() {
    return isAsked;
  }

  /** Whether the learner has no in-neighbours in this exchange. */
  boolean isAlone() {
    return sum.sources().length == 0;
  }

  /** Advances to the next exchange, for which no request has been sent yet. */
  void next() {
    isAsked = false;
  }

  /** Discards all state of the previous membership epoch. */
  void beginEpoch() {
    hasResting = false;
    isAsked = false;
  }

  void ask() {
    sum.begin(plan.row(), epoch.members(), plan.mixing());
    isAsked = true;
    counters.increment(LearnerCounter.EXCHANGES_BEGUN);
    for (int source : sum.sources()) {
      sender.add(
          PeerMessage.Type.REQUEST, source, label(), epoch.value(0) | (plan.isDue() ? 0 : EARLY));
    }
  }

  /** Whether {@code frame} duplicates data that was already added. */
  boolean has(FrameView frame) {
    return frame.pushSequence() < label()
        || (isAsked && frame.pushSequence() == label() && sum.has(frame));
  }

  /**
   * Adds a requested frame, and acknowledges the source once its vector is complete.
   *
   * @return whether the frame was the next one expected
   */
  boolean add(FrameView frame) {
    if (!isAsked || frame.pushSequence() != label() || !sum.add(frame)) {
      counters.increment(LearnerCounter.FRAMES_STALE);
      return false;
    }
    counters.increment(LearnerCounter.FRAMES_MIXED);
    if (sum.has(frame.source())) {
      counters.increment(LearnerCounter.PUSHES_MIXED);
      sender.add(PeerMessage.Type.RECEIPT, frame.source(), label(), 0);
    }
    return true;
  }

  /** Requests retransmission of all missing data. */
  void remind() {
    for (int source : sum.sources()) {
      if (isAsked && !sum.has(source)) {
        counters.increment(LearnerCounter.EXCHANGE_REMINDERS);
        askAgain(source);
      }
    }
  }

  /** Tells finished in-neighbours that the learner needs the exchange now. */
  void askResting() {
    if (hasResting) {
      for (int source : sum.sources()) {
        askAgain(source);
      }
    }
  }

  /**
   * Handles the notice that an in-neighbour has finished training.
   *
   * @param isNeeded whether the learner already needs the next exchange
   */
  void onResting(FrameView frame, boolean isNeeded) {
    hasResting = true;
    if (isNeeded && frame.pushSequence() == label()) {
      askAgain(frame.source());
    }
  }

  /** Answers an in-neighbour's query with an acknowledgement or a retransmission request. */
  void onQuery(FrameView frame) {
    int source = frame.source();
    long asked = frame.pushSequence();
    boolean isNext = isAsked && asked == label();
    if (asked < label() || (isNext && sum.has(source))) {
      sender.addOnce(PeerMessage.Type.RECEIPT, source, asked, 0);
    } else if (isNext && sum.taken(source) >= 0) {
      askAgain(source);
    }
  }

  private void askAgain(int source) {
    if (!sum.has(source)) {
      sender.addOnce(PeerMessage.Type.REQUEST, source, label(), epoch.value(sum.taken(source)));
    }
  }
}
