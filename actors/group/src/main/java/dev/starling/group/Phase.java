package dev.starling.group;

/** The lifecycle of a member. */
public enum Phase {
  /** The member looks for its peers, and has no slot. */
  SEARCHING,
  /** The member has a slot, and waits for a peer's model. */
  JOINING,
  /** The member exchanges with its peers. */
  TRAINING,
  /** The model is far behind or has diverged, and the member copies one when it steps again. */
  CATCHING_UP,
  /** The trainer waits for the final consensus. */
  FINISHING,
  /** The trainer has given up waiting, and has not stepped since. No member waits for it. */
  WITHDRAWN;

  /** Whether the trainer is expected to make further steps. */
  boolean isTraining() {
    return this == TRAINING || this == CATCHING_UP;
  }

  public boolean hasModel() {
    return this != SEARCHING && this != JOINING;
  }
}
