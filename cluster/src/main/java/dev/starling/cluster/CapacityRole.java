package dev.starling.cluster;

import akka.cluster.Member;
import dev.starling.run.NodeCapacity;
import java.util.List;
import java.util.Optional;

/** Encodes a node's capacity as Akka Cluster roles, so that every member knows it. Stateless. */
public final class CapacityRole {
  private static final String LANES = "starling-lanes=";
  private static final String MEMORY = ",memory=";
  private static final String HEAP = "starling-heap=";
  private static final String SPEED = "starling-speed=";

  private CapacityRole() {}

  public static List<String> of(NodeCapacity capacity) {
    return List.of(
        LANES + capacity.lanes() + MEMORY + capacity.memoryBytes(),
        HEAP + capacity.heapBytes(),
        SPEED + (long) capacity.operationsPerSecond());
  }

  /** Returns the capacity of a member, or {@link NodeCapacity#NONE} if no role carries one. */
  public static NodeCapacity read(Member member) {
    return value(member, LANES)
        .map(text -> text.split(MEMORY, 2))
        .map(numbers ->
            new NodeCapacity(
                Integer.parseInt(numbers[0]),
                Long.parseLong(numbers[1]),
                Long.parseLong(value(member, HEAP).orElse("0")),
                Double.parseDouble(value(member, SPEED).orElse("0"))))
        .orElse(NodeCapacity.NONE);
  }

  /** Returns the rest of the role that begins with {@code prefix}. */
  static Optional<String> value(Member member, String prefix) {
    return member.getRoles().stream()
        .filter(role -> role.startsWith(prefix))
        .findFirst()
        .map(role -> role.substring(prefix.length()));
  }
}
