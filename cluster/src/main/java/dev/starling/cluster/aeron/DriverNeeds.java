package dev.starling.cluster.aeron;

import io.aeron.driver.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A media driver's resource requirements, used at startup and by preflight checks. Stateless. */
public final class DriverNeeds {
  /**
   * The receiver window for small UDP packets: the unacknowledged bytes in flight that a receiver's
   * socket buffer must hold. Larger packets get a larger window, up to the system's socket limit.
   */
  public static final int RECEIVE_WINDOW_BYTES = Configuration.INITIAL_WINDOW_LENGTH_DEFAULT;

  /** Size of a datagram without its IP and UDP headers. */
  public static final int MTU_BYTES = Configuration.MTU_LENGTH_DEFAULT;

  private DriverNeeds() {}

  /** Returns the most that a UDP stream carries per round trip, given large socket buffers. */
  public static int udpWindowBytes(int mtuBytes) {
    return UdpWindows.of(mtuBytes, Integer.MAX_VALUE, TransportBudget.TERM_BYTES).receiverBytes();
  }

  /**
   * Lists the directories of drivers that no longer run.
   *
   * @throws IOException if {@code parent} cannot be read
   */
  public static List<Path> leftovers(Path parent) throws IOException {
    try (Stream<Path> entries = Files.list(parent)) {
      return entries
          .filter(entry -> entry.getFileName().toString().startsWith(DriverDirectory.PREFIX))
          .filter(Files::isDirectory)
          .filter(DriverLife::isLeftover)
          .sorted()
          .toList();
    }
  }
}
