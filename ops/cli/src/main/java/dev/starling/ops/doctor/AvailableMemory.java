package dev.starling.ops.doctor;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/**
 * Estimates how much memory a shared file may take. An anonymous file has no size limit that a
 * write could run into, so a file that is too large would wake the kernel's out-of-memory killer.
 */
public final class AvailableMemory {
  private static final String KEY = "MemAvailable:";

  private AvailableMemory() {}

  /** Returns the machine's available memory, or what is left in the container if that is less. */
  public static long bytes() {
    long total =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return Math.min(total, bytes(Path.of("/")));
  }

  /** Reads Linux's files below {@code root}; returns {@link Long#MAX_VALUE} if there are none. */
  static long bytes(Path root) {
    String groups = SystemFiles.text(root.resolve("proc/self/cgroup"));
    return SystemFiles.text(root.resolve("proc/meminfo"))
        .lines()
        .filter(line -> line.startsWith(KEY))
        .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
        .reduce(ControlGroups.bytesLeft(groups, root.resolve("sys/fs/cgroup")), Math::min);
  }
}
