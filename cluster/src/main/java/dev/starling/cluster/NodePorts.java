package dev.starling.cluster;

/**
 * The ports of a node: one for the control plane over TCP, the next one for frames over UDP. {@code
 * TcpPort} derives the TCP data port from that one.
 */
public final class NodePorts {
  /** Default TCP port of the control plane. */
  public static final int DEFAULT_CONTROL = 25_520;

  /** Highest control-plane port that leaves a valid data port above it. */
  public static final int MAX_CONTROL = 65_534;

  private NodePorts() {}

  /** Returns the UDP data port that goes with a TCP control-plane port. */
  public static int data(int controlPort) {
    if (controlPort < 1 || controlPort > MAX_CONTROL) {
      throw new IllegalArgumentException(
          "cluster.port must lie in [1, " + MAX_CONTROL + "], was " + controlPort);
    }
    return controlPort + 1;
  }
}
