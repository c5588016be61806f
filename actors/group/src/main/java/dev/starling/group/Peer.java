package dev.starling.group;

/**
 * Another member, as its last heartbeat describes it.
 *
 * @param silentTicks this node's ticks since that heartbeat
 */
public record Peer(MemberReport heartbeat, int silentTicks) {
  /** Ticks after which nobody waits for the peer any more: 0.5 to 0.75 s. */
  private static final int OVERDUE_TICKS = 3;

  public MemberIdentity identity() {
    return heartbeat.identity();
  }

  public MemberState state() {
    return heartbeat.state();
  }

  public long id() {
    return identity().id();
  }

  public int slot() {
    return state().slot();
  }

  public boolean hasModel() {
    return state().phase().hasModel();
  }

  /** Whether the peer would answer a request for an exchange. */
  boolean isExchanging() {
    return state().isExchanging() && !heartbeat.isPaused() && !isOverdue();
  }

  public boolean isOverdue() {
    return silentTicks >= OVERDUE_TICKS;
  }

  /** Returns the peer's steps, counted from the members' mean when it joined. */
  public long progress() {
    return state().stepsBefore() + heartbeat.steps();
  }
}
