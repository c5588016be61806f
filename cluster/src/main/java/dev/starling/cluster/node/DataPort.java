package dev.starling.cluster.node;

import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.UdpPort;
import java.util.function.Consumer;

/**
 * Waits for a node's UDP port to become free. The media driver of a node that has just ended, such
 * as this node's previous attempt to rejoin, holds the port a moment longer; the driver of a killed
 * node holds it until its client timeout. Stateless.
 */
final class DataPort {
  static final long CHECK_MILLIS = 100;

  /** 20 s: a driver takes 10 s to detect that its last node was killed. */
  static final int MAX_TRIES = 200;

  /** 3 s: the driver of a node that left gracefully exits by then, so no warning is needed. */
  static final int SILENT_TRIES = 30;

  private DataPort() {}

  /**
   * Waits until the port is free, and returns it.
   *
   * @param wanted the requested port, or {@link UdpPort#ANY}
   * @param pause sleeps for {@link #CHECK_MILLIS}
   * @param say receives one line if the wait is long, and another when it ends
   * @throws DataPlaneException if the port stays in use or {@code host} is not a local address
   */
  static int await(String host, int wanted, Runnable pause, Consumer<String> say) {
    for (int tries = 1; tries < MAX_TRIES; tries++) {
      try {
        int port = UdpPort.choose(host, wanted);
        if (tries > SILENT_TRIES) {
          say.accept("UDP port " + port + " of " + host + " is free now");
        }
        return port;
      } catch (DataPlaneException taken) {
        if (tries == SILENT_TRIES) {
          say.accept(
              "%s; waiting up to %s s more, because a media driver that is shutting down may still hold it"
                  .formatted(taken.getMessage(), (MAX_TRIES - tries) * CHECK_MILLIS / 1000));
        }
        pause.run();
      }
    }
    return UdpPort.choose(host, wanted);
  }
}
