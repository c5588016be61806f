package dev.starling.ops.process;

import dev.starling.metrics.MetricsRow;
import dev.starling.platform.SystemFiles;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/** Reads this process's heap usage and resident set size. Stateless. */
public final class ProcessMemory {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final double MEGA = 1e6;

  private ProcessMemory() {}

  /** Returns the memory in use; the resident set size is null on systems other than Linux. */
  public static MetricsRow.Memory now() {
    return read(STATUS);
  }

  static MetricsRow.Memory read(Path status) {
    double heapBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    return new MetricsRow.Memory(
        heapBytes / MEGA,
        SystemFiles.bytes(status, "VmRSS").map(bytes -> bytes / MEGA).orElse(null));
  }
}
