package dev.starling.ops.process;

import dev.starling.metrics.MetricsRow;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads this process's heap usage and resident set size. Stateless. */
public final class ProcessMemory {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final double MEGA = 1e6;

  private ProcessMemory() {}

  public static MetricsRow.Memory now() {
    double heapBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    return new MetricsRow.Memory(heapBytes / MEGA, residentMegabytes());
  }

  /** Returns the resident set size; null on systems other than Linux. */
  private static Double residentMegabytes() {
    try (Stream<String> lines = Files.lines(STATUS)) {
      return residentMegabytes(lines);
    } catch (IOException e) {
      return null;
    }
  }

  /**
   * @param status lines of {@code /proc/self/status}, whose unit is KiB
   */
  static Double residentMegabytes(Stream<String> status) {
    return status
        .filter(line -> line.startsWith("VmRSS:"))
        .findFirst()
        .map(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024 / MEGA)
        .orElse(null);
  }
}
