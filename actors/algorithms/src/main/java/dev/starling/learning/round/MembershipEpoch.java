package dev.starling.learning.round;

import dev.starling.learning.message.FrameView;

/**
 * A learner's current membership epoch: a period with a fixed set of members, in which exchanges
 * are counted from 0. It ends when a learner joins or leaves. Frames carry a label made of the
 * epoch and the exchange number; requests and queries also carry a hash of the sender's membership
 * view and the epoch's first round. Used by one thread.
 */
final class MembershipEpoch {
  private static final int EXCHANGE_BITS = 40;

  private long number;
  private long firstRound;
  private RoundMembers members;

  /**
   * Returns the epoch number, counted from 1; 0 if the learner has neither joined nor heard of one.
   */
  long number() {
    return number;
  }

  long firstRound() {
    return firstRound;
  }

  void begin(long next, long round, RoundMembers among) {
    number = next;
    firstRound = round;
    members = among;
  }

  /** Raises the epoch number to that of a peer's {@code label}, if that is higher. */
  void hearOf(long label) {
    number = Math.max(number, numberIn(label));
  }

  static long numberIn(long label) {
    return label >>> EXCHANGE_BITS;
  }

  RoundMembers members() {
    return members;
  }

  /** Returns the label that identifies an exchange of this epoch in frames. */
  long label(long exchange) {
    return number << EXCHANGE_BITS | exchange;
  }

  /** Encodes a request's value: the membership hash and the index of the first missing element. */
  long value(int from) {
    return (long) members.hash() << Integer.SIZE | from;
  }

  /** Whether the sender of a request or query has the same membership view. */
  boolean hasMembersOf(FrameView question) {
    return question.value() >>> Integer.SIZE == members.hash();
  }
}
