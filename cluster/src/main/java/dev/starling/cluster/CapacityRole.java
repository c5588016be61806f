package dev.starling.cluster;

import akka.cluster.Member;
import dev.starling.run.NodeCapacity;

/** Encodes a node's capacity as an Akka Cluster role, so that every member knows it. Stateless. */
public final class CapacityRole {
  private static final String LANES = "starling-lanes=";
  private static final String MEMORY = ",memory=";

  private CapacityRole() {}

  public static String of(NodeCapacity capacity) {
    return LANES + capacity.lanes() + MEMORY + capacity.memoryBytes();
  }

  /** Returns the capacity of a member, or {@link NodeCapacity#NONE} if no role carries one. */
  public static NodeCapacity read(Member member) {
    for (String role : member.getRoles()) {
      if (role.startsWith(LANES)) {
        String[] numbers = role.substring(LANES.length()).split(MEMORY, 2);
        return new NodeCapacity(Integer.parseInt(numbers[0]), Long.parseLong(numbers[1]));
      }
    }
    return NodeCapacity.NONE;
  }
}
