package dev.starling.learning.round;

import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.PeerMessage;

/**
 * What a learner reads in the next exchange: it asks for it, perhaps while it still makes the
 * update before, and adds what comes. Used by one thread.
 */
final class RoundReading {
  /** In the value of a question: the asker still makes the update before that exchange. */
  static final long EARLY = 1L << (Integer.SIZE - 1);

  private final LearnerCounters counters;
  private final MembershipEpoch epoch;
  private final RoundPlan plan;
  private final RoundSum sum;
  private final RoundSender post;
  private boolean isAsked;

  /** Whether some of those who are read are through, and mix on only for who needs it. */
  private boolean hasResting;

  RoundReading(
      LearnerCounters counters,
      MembershipEpoch epoch,
      RoundPlan plan,
      RoundSum sum,
      RoundSender post) {
    this.counters = counters;
    this.epoch = epoch;
    this.plan = plan;
    this.sum = sum;
    this.post = post;
  }

  private long label() {
    return epoch.label(plan.exchange());
  }

  boolean isAsked() {
    return isAsked;
  }

  /** Whether there is nobody to read. */
  boolean isAlone() {
    return sum.sources().length == 0;
  }

  /** Another exchange comes next, and nobody has been asked yet. */
  void next() {
    isAsked = false;
  }

  /** An epoch begins, and nothing of the one before counts. */
  void beginEpoch() {
    hasResting = false;
    isAsked = false;
  }

  void ask() {
    sum.begin(plan.row(), epoch.members(), plan.mixing());
    isAsked = true;
    counters.exchanges().begun++;
    for (int source : sum.sources()) {
      post.add(
          PeerMessage.Type.REQUEST, source, label(), epoch.value(0) | (plan.isDue() ? 0 : EARLY));
    }
  }

  /** Whether what is in a frame has been added before. */
  boolean has(FrameView frame) {
    return frame.pushSequence() < label()
        || (isAsked && frame.pushSequence() == label() && sum.has(frame));
  }

  /**
   * Adds a frame of what was asked for, and says so to its source when all of it is there.
   *
   * @return whether it was the next one
   */
  boolean add(FrameView frame) {
    if (!isAsked || frame.pushSequence() != label() || !sum.add(frame)) {
      counters.exchanges().stale++;
      return false;
    }
    counters.framesMixed++;
    if (sum.has(frame.source())) {
      counters.pushesMixed++;
      post.add(PeerMessage.Type.RECEIPT, frame.source(), label(), 0);
    }
    return true;
  }

  /** Asks again for what is missing. */
  void remind() {
    for (int source : sum.sources()) {
      if (isAsked && !sum.has(source)) {
        counters.exchanges().reminders++;
        askAgain(source);
      }
    }
  }

  /** The learner needs the exchange now: those who are through have to know. */
  void askResting() {
    if (hasResting) {
      for (int source : sum.sources()) {
        askAgain(source);
      }
    }
  }

  /**
   * A source is through.
   *
   * @param isNeeded whether the learner needs the next exchange already
   */
  void onResting(FrameView frame, boolean isNeeded) {
    hasResting = true;
    if (isNeeded && frame.pushSequence() == label()) {
      askAgain(frame.source());
    }
  }

  /** A source asks what became of its part. */
  void onQuery(FrameView frame) {
    int source = frame.source();
    long asked = frame.pushSequence();
    boolean isNext = isAsked && asked == label();
    if (asked < label() || (isNext && sum.has(source))) {
      post.addOnce(PeerMessage.Type.RECEIPT, source, asked, 0);
    } else if (isNext && sum.taken(source) >= 0) {
      askAgain(source);
    }
  }

  private void askAgain(int source) {
    if (!sum.has(source)) {
      post.addOnce(PeerMessage.Type.REQUEST, source, label(), epoch.value(sum.taken(source)));
    }
  }
}
