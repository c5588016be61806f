package dev.starling.cluster;

import akka.cluster.Member;

/**
 * The human-readable name of a node. The name is encoded as an Akka Cluster role, so every member
 * knows it as soon as the node joins. Stateless.
 */
public final class NodeName {
  private static final String ROLE = "starling-name=";

  /** The name of a standalone node, which forms no cluster with others. */
  public static final String ALONE = "alone";

  private NodeName() {}

  /** Returns the cluster role that encodes {@code name}. */
  public static String role(String name) {
    return ROLE + name;
  }

  /** Returns the name of a member, or its address if no role carries a name. */
  public static String of(Member member) {
    return CapacityRole.value(member, ROLE).orElseGet(() -> NodeAddress.text(member.address()));
  }

  /**
   * Prefixes a node's message with the node's name, unless it is standalone or already named there.
   */
  public static String before(String name, String message) {
    String subject = "node " + name;
    return name.equals(ALONE) || message.startsWith(subject) ? message : subject + ": " + message;
  }

  /** Formats a node the way all logs do: {@code n2 (10.0.0.2:25520)}. */
  public static String withAddress(String name, String address) {
    return name.equals(address) ? address : name + " (" + address + ")";
  }
}
