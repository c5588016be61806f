package dev.starling.cluster.node;

import dev.starling.cluster.NodeException;
import dev.starling.platform.LocalPorts;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Checks that the control plane's TCP port is free before anything is started. Akka would detect a
 * conflict only once the driver and the lanes run, which would then have to be stopped. Stateless.
 */
final class ControlPort {
  /** One second in all: a node restarting in this process releases the port just after it ends. */
  private static final int MAX_TRIES = 10;

  private static final long CHECK_MILLIS = 100;

  private ControlPort() {}

  /**
   * Checks that a port is free. Other problems with the address surface when it is bound.
   *
   * @param port 0 for any free port
   * @throws NodeException if the port is in use
   */
  static void require(String host, int port) {
    IdleStrategy idle = new SleepingMillisIdleStrategy(CHECK_MILLIS);
    for (int tries = 1; tries < MAX_TRIES && isTaken(host, port); tries++) {
      idle.idle();
    }
    if (isTaken(host, port)) {
      throw taken(host, port, null);
    }
  }

  private static boolean isTaken(String host, int port) {
    try {
      LocalPorts.probeTcp(new InetSocketAddress(InetAddress.getByName(host), port));
      return false;
    } catch (BindException fault) {
      return String.valueOf(fault.getMessage()).contains("in use");
    } catch (IOException other) {
      return false;
    }
  }

  static NodeException taken(String host, int port, Throwable cause) {
    return new NodeException(
        ("port %s of %s is in use, possibly by another node on this machine: stop that"
                + " process, choose another cluster.port, or use 0 for any free port")
            .formatted(port, host),
        cause);
  }
}
