package dev.starling.group;

/** The facts about a member that are fixed while its node runs. Compared by value. */
public interface MemberIdentity {
  /** Returns a random id, which is kept when the node restarts. */
  long id();

  /** Returns the epoch time of the member's first start, which orders members by seniority. */
  long startedMs();

  /** Returns the number of nodes that have served the member. */
  long nodeStarts();

  String group();

  String address();

  /** A total order on which all members agree, however wrong their clocks are. */
  default boolean isSeniorTo(MemberIdentity other) {
    return startedMs() == other.startedMs() ? id() < other.id() : startedMs() < other.startedMs();
  }
}
