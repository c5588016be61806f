package dev.starling.ops.doctor;

import dev.starling.platform.SystemFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Reads a process's CPU and memory limits from its control groups (cgroups). A limit may be set on
 * the process's own group, such as that of a systemd unit, or on an ancestor. Stateless.
 */
final class ControlGroups {
  private ControlGroups() {}

  /**
   * Returns the smallest limit in processors, possibly fractional; empty if there is none.
   *
   * @param groups contents of {@code /proc/self/cgroup}: one line per cgroup v1 hierarchy, and one
   *     without controllers for v2
   * @param mounted the cgroup mount point, {@code /sys/fs/cgroup}
   */
  static OptionalDouble processors(String groups, Path mounted) {
    return directories(groups, mounted, "cpu")
        .map(ControlGroups::quotaOf)
        .flatMapToDouble(OptionalDouble::stream)
        .min();
  }

  /**
   * Returns the memory that the process can take before a group reaches its limit; {@link
   * Long#MAX_VALUE} without a limit. The page cache counts as free, because the kernel reclaims it
   * before it kills a process. The parameters are those of {@link #processors}.
   */
  static long bytesLeft(String groups, Path mounted) {
    return directories(groups, mounted, "memory")
        .mapToLong(group ->
            Math.min(
                bytesLeft(group, "memory.max", "memory.current", ""),
                bytesLeft(group, "memory.limit_in_bytes", "memory.usage_in_bytes", "total_")))
        .reduce(Long.MAX_VALUE, Math::min);
  }

  private static long bytesLeft(Path group, String limitFile, String usageFile, String statPrefix) {
    // "No limit" is "max" in v2 and a number of 19 digits in v1; neither is parsed.
    OptionalLong limit = SystemFiles.number(group.resolve(limitFile));
    if (limit.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long cache =
        SystemFiles.text(group.resolve("memory.stat"))
            .lines()
            .filter(line -> line.matches(statPrefix + "(in)?active_file [0-9]{1,18}"))
            .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
            .sum();
    long used = SystemFiles.number(group.resolve(usageFile)).orElse(0) - cache;
    return Math.max(0, limit.getAsLong() - Math.max(0, used));
  }

  /**
   * Returns the directories of the process's groups and their ancestors, in v2 and in the v1
   * hierarchy of {@code controller}. In a container the innermost directories may not exist.
   */
  private static Stream<Path> directories(String groups, Path mounted, String controller) {
    return groups
        .lines()
        .map(line -> line.split(":", 3))
        .filter(parts -> parts.length == 3)
        .filter(
            parts -> parts[1].isEmpty() || List.of(parts[1].split(",", -1)).contains(controller))
        .flatMap(parts -> {
          boolean isLinked = !parts[1].isEmpty() && Files.isDirectory(mounted.resolve(controller));
          Path top = mounted.resolve(isLinked ? controller : parts[1]);
          Path below = Path.of("/").relativize(Path.of("/").resolve(parts[2]).normalize());
          return Stream.iterate(top.resolve(below), at -> at.startsWith(top), Path::getParent);
        });
  }

  private static OptionalDouble quotaOf(Path group) {
    String max = SystemFiles.text(group.resolve("cpu.max"));
    return quota(
        max.isEmpty()
            ? SystemFiles.text(group.resolve("cpu.cfs_quota_us")).strip()
                + " "
                + SystemFiles.text(group.resolve("cpu.cfs_period_us")).strip()
            : max);
  }

  /** Converts "QUOTA PERIOD", both in microseconds, to processors; empty for "max" or -1. */
  static OptionalDouble quota(String text) {
    String[] parts = text.strip().split(" +", -1);
    if (parts.length != 2 || !parts[0].matches("[0-9]+") || !parts[1].matches("[1-9][0-9]*")) {
      return OptionalDouble.empty();
    }
    return OptionalDouble.of(Double.parseDouble(parts[0]) / Double.parseDouble(parts[1]));
  }
}
