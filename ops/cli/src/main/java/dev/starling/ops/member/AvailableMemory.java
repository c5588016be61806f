package dev.starling.ops.member;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Estimates how much memory a shared file may take. An anonymous file has no size limit that a
 * write could run into, so a file that is too large would wake the kernel's out-of-memory killer.
 */
public final class AvailableMemory {
  private static final String KEY = "MemAvailable:";

  private AvailableMemory() {}

  /** Returns the machine's available memory, or the container's limit if that is lower. */
  public static long bytes() {
    long limit =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    try {
      return Files.readAllLines(Path.of("/proc/meminfo")).stream()
          .filter(line -> line.startsWith(KEY))
          .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
          .reduce(limit, Math::min);
    } catch (IOException notLinux) {
      return limit;
    }
  }
}
