package dev.starling.learning.round;

import dev.starling.learning.message.FrameView;

/**
 * The epoch that a learner is in: rounds counted from 0 among those who are there, until some come
 * or go. Frames name the exchange that they are about with its epoch, and questions also who is
 * thought to be there. Used by one thread.
 */
final class MembershipEpoch {
  private static final int EXCHANGE_BITS = 40;

  private long number;
  private RoundMembers members;

  /** Counted from 1; 0 where the learner has been in none, and knows of none. */
  long number() {
    return number;
  }

  void begin(long next, RoundMembers among) {
    number = next;
    members = among;
  }

  /** Others are in an epoch at least as late as that of {@code label}. */
  void hearOf(long label) {
    number = Math.max(number, numberIn(label));
  }

  static long numberIn(long label) {
    return label >>> EXCHANGE_BITS;
  }

  RoundMembers members() {
    return members;
  }

  /** What frames call an exchange of this epoch. */
  long label(long exchange) {
    return number << EXCHANGE_BITS | exchange;
  }

  /** What a question carries: who is there, and the element from which on something is missing. */
  long value(int from) {
    return (long) members.hash() << Integer.SIZE | from;
  }

  /** Whether the source of a question thinks the same of who is there. */
  boolean hasMembersOf(FrameView question) {
    return question.value() >>> Integer.SIZE == members.hash();
  }
}
