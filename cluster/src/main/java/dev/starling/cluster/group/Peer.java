package dev.starling.cluster.group;

import dev.starling.cluster.messages.GroupMessage.Heartbeat;
import dev.starling.cluster.messages.GroupMessage.Identity;
import dev.starling.cluster.messages.GroupMessage.State;

/**
 * Another member, as its last heartbeat describes it.
 *
 * @param silentTicks this node's ticks since that heartbeat
 */
record Peer(Heartbeat heartbeat, int silentTicks) {
  /** Ticks after which nobody waits for the peer any more: 0.5 to 0.75 s. */
  private static final int OVERDUE_TICKS = 3;

  Identity identity() {
    return heartbeat.identity();
  }

  State state() {
    return heartbeat.state();
  }

  long id() {
    return identity().id();
  }

  int slot() {
    return state().slot();
  }

  boolean hasModel() {
    return state().phase().hasModel();
  }

  boolean isOverdue() {
    return silentTicks >= OVERDUE_TICKS;
  }

  /** Returns the peer's steps, counted from the group's progress when it joined. */
  long progress() {
    return state().stepsBefore() + heartbeat.statistics().steps();
  }
}
