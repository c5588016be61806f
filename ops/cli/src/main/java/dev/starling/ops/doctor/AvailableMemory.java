package dev.starling.ops.doctor;

import com.sun.management.OperatingSystemMXBean;
import dev.starling.platform.SystemFiles;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/**
 * Estimates how much memory a shared file may take. An anonymous file has no size limit that a
 * write could run into, so a file that is too large would wake the kernel's out-of-memory killer.
 */
public final class AvailableMemory {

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
    return Math.min(
        SystemFiles.bytes(root.resolve("proc/meminfo"), "MemAvailable").orElse(Long.MAX_VALUE),
        ControlGroups.bytesLeft(groups, root.resolve("sys/fs/cgroup")));
  }
}
