package dev.starling.cluster.aeron;

import io.aeron.driver.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What a media driver takes of its machine, for its start and for the check before. Stateless. */
public final class DriverNeeds {
  /**
   * Bytes of small packets that are let be on their way to a receiver before it is heard from,
   * which its socket must hold. Of larger packets more are, as far as the system allows such a
   * socket.
   */
  public static final int RECEIVE_WINDOW_BYTES = Configuration.INITIAL_WINDOW_LENGTH_DEFAULT;

  /** Bytes of a datagram, headers of IP and UDP aside. */
  public static final int MTU_BYTES = Configuration.MTU_LENGTH_DEFAULT;

  private DriverNeeds() {}

  /**
   * Directories of drivers that no longer run.
   *
   * @throws IOException when {@code parent} cannot be read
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
