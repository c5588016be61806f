package dev.starling.group;

/** The lifecycle of a member. */
public enum Phase {
  /** The member looks for its peers, and has no slot. */
  SEARCHING,
  /** The member has a slot, and waits for a peer's model. */
  JOINING,
  /** The member pushes and mixes. */
  TRAINING,
  /** The trainer waits for the final consensus. */
  FINISHING,
  /** The trainer has given up waiting, and has not stepped since. No member waits for it. */
  WITHDRAWN;

  public boolean hasModel() {
    return this != SEARCHING && this != JOINING;
  }
}
