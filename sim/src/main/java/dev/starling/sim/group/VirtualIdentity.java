package dev.starling.sim.group;

import dev.starling.group.MemberIdentity;

/** The identity of a simulated node. */
public record VirtualIdentity(long id, long startedMs, long nodeStarts, String address)
    implements MemberIdentity {
  @Override
  public String group() {
    return "simulated";
  }
}
