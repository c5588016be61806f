package dev.starling.cluster.aeron;

import dev.starling.platform.SystemFiles;
import io.aeron.driver.Configuration;
import java.nio.file.Path;

/** The sizes of a driver's socket buffers, capped by the system limits. */
final class SocketBuffers {
  /**
   * Holds a dozen senders' windows of small packets while the driver waits for a core. With the
   * largest packets it holds one window, which never exceeds the buffer.
   */
  private static final int WANTED_BYTES = 2 * 1024 * 1024;

  private SocketBuffers() {}

  static int receiveBytes() {
    return allowed("/proc/sys/net/core/rmem_max");
  }

  static int sendBytes() {
    return allowed("/proc/sys/net/core/wmem_max");
  }

  private static int allowed(String setting) {
    return (int)
        Math.min(
            WANTED_BYTES,
            SystemFiles.number(Path.of(setting))
                .orElse(Configuration.SOCKET_RCVBUF_LENGTH_DEFAULT));
  }
}
