package dev.starling.cluster.churn;

import dev.starling.cluster.aeron.Route;

/** Names the ports at which other machines reach a node's data plane. Stateless. */
public final class DataPorts {
  private DataPorts() {}

  /** Returns a phrase such as {@code TCP port 25571 or UDP port 25521 of node n1 (10.0.0.1)}. */
  public static String of(Route route) {
    String tcp = "TCP port " + route.advertisedTcpPort();
    String udp = "UDP port " + route.advertisedPort();
    String ports =
        switch (route.transport()) {
          case AUTO -> tcp + " or " + udp;
          case TCP -> tcp;
          case UDP -> udp;
        };
    return "%s of node %s (%s)".formatted(ports, route.node(), route.advertisedHost());
  }
}
