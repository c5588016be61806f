package dev.starling.group;

import java.util.Collection;

/**
 * The control plane as a {@link Roster} sees it. A call must not block. Messages may be lost or
 * late, but those from one node to another must keep their order.
 */
public interface HeartbeatPort {
  /**
   * Sends this member's current heartbeat.
   *
   * @param arePeers whether the receivers are known to be members, and so may learn the secret
   */
  void sendHeartbeat(Collection<String> addresses, boolean arePeers);

  /** Says that this member is not, or no longer, in the receiver's group. */
  void sendLeave(String address);
}
