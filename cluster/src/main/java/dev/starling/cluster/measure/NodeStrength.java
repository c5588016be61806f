package dev.starling.cluster.measure;

import dev.starling.params.Kernels;
import dev.starling.params.MatrixView;
import dev.starling.params.ParameterVector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.agrona.concurrent.NanoClock;

/**
 * The capacity of a node, used to place learners and stages.
 *
 * @param memoryBytes the JVM's maximum heap
 * @param operationsPerSecond single-threaded float matrix multiplication throughput
 * @param linkBytesPerSecond speed reported by the network interface; 0 if unknown
 */
public record NodeStrength(
    long memoryBytes, double operationsPerSecond, double linkBytesPerSecond) {
  /** The capacity of a node that has not been measured. */
  public static final NodeStrength UNKNOWN = new NodeStrength(0, 0, 0);

  /**
   * Two default CFS periods, so that a node with a CPU quota does not appear to have a whole core.
   */
  private static final long MEASURING_NS = 200_000_000;

  private static final int SIDE = 128;
  private static final double BYTES_PER_MEGABIT = 125_000;

  /** Measures this JVM and the interface of {@code host}; computes for 0.2 s. */
  public static NodeStrength measure(String host, NanoClock clock) {
    return new NodeStrength(Runtime.getRuntime().maxMemory(), speed(clock), link(host));
  }

  /** Returns a text such as "512 MB, 21.3 GFLOP/s, 1,000 Mbit/s". */
  public String text() {
    String link =
        linkBytesPerSecond > 0
            ? String.format(Locale.ROOT, ", %,.0f Mbit/s", linkBytesPerSecond / BYTES_PER_MEGABIT)
            : "";
    return String.format(
        Locale.ROOT,
        "%,.0f MB, %.1f GFLOP/s%s",
        memoryBytes / 1e6,
        operationsPerSecond / 1e9,
        link);
  }

  /** Measures the floating-point operations per second of one thread; computes for 0.2 s. */
  public static double speed(NanoClock clock) {
    try (ParameterVector all = ParameterVector.allocate(2 * SIDE * SIDE)) {
      all.fill(1);
      MatrixView factor = new MatrixView().wrap(all, 0, SIDE, SIDE);
      MatrixView square = new MatrixView().wrap(all, SIDE * SIDE, SIDE, SIDE);
      // Warm up: the first call loads BLAS.
      Kernels.multiply(factor, factor, square);
      long startNs = clock.nanoTime();
      long products = 0;
      do {
        Kernels.multiply(factor, factor, square);
        products++;
      } while (clock.nanoTime() - startNs < MEASURING_NS);
      return 2e9 * SIDE * SIDE * SIDE * products / (clock.nanoTime() - startNs);
    }
  }

  private static double link(String host) {
    try {
      NetworkInterface card = NetworkInterface.getByInetAddress(InetAddress.getByName(host));
      String megabits =
          card == null ? "0" : Files.readString(Path.of("/sys/class/net", card.getName(), "speed"));
      return Math.max(0, Long.parseLong(megabits.strip())) * BYTES_PER_MEGABIT;
    } catch (IOException | NumberFormatException unreadable) {
      // Loopback, wireless and most virtual interfaces report no speed.
      return 0;
    }
  }
}
