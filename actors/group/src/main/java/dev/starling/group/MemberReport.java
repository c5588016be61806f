package dev.starling.group;

import java.util.List;

/**
 * The part of a heartbeat on which other members act; a host adds its routes and measurements. It
 * is the sender's whole state, so that a lost heartbeat needs no repair. Immutable.
 */
public interface MemberReport {
  MemberIdentity identity();

  MemberState state();

  /** Returns the trainer's steps when the heartbeat was sent. */
  long steps();

  /** Returns how advanced the model is; see {@link ModelAge}. */
  long modelAge();

  boolean isPaused();

  TrainerReport trainer();

  /** Returns the addresses of the members that the sender hears. */
  List<String> peers();
}
