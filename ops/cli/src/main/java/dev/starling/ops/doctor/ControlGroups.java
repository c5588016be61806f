package dev.starling.ops.doctor;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads a process's CPU quota from its control groups (cgroups). The limit may be set on the
 * process's own group, such as that of a systemd unit, or on an ancestor. Stateless.
 */
final class ControlGroups {
  private static final String CPU = "cpu";

  private ControlGroups() {}

  /**
   * Returns the smallest limit in processors, possibly fractional; empty if there is none.
   *
   * @param groups contents of {@code /proc/self/cgroup}: one line per cgroup v1 hierarchy, and one
   *     without controllers for v2
   * @param mounted the cgroup mount point, {@code /sys/fs/cgroup}
   */
  static OptionalDouble processors(String groups, Path mounted) {
    return groups
        .lines()
        .map(line -> line.split(":", 3))
        .filter(parts -> parts.length == 3)
        .flatMap(parts -> limits(parts[1], parts[2], mounted))
        .filter(OptionalDouble::isPresent)
        .mapToDouble(OptionalDouble::getAsDouble)
        .min();
  }

  private static Stream<OptionalDouble> limits(String controllers, String group, Path mounted) {
    if (controllers.isEmpty()) {
      return upwards(mounted, group, at -> quota(SystemFiles.text(at.resolve("cpu.max"))));
    }
    if (!List.of(controllers.split(",", -1)).contains(CPU)) {
      return Stream.empty();
    }
    Path alone = mounted.resolve(CPU);
    return upwards(
        Files.isDirectory(alone) ? alone : mounted.resolve(controllers),
        group,
        at ->
            quota(
                SystemFiles.text(at.resolve("cpu.cfs_quota_us")).strip()
                    + " "
                    + SystemFiles.text(at.resolve("cpu.cfs_period_us")).strip()));
  }

  /**
   * Returns the limits of a group and its ancestors. In a container the innermost directories may
   * not exist.
   */
  private static Stream<OptionalDouble> upwards(
      Path top, String group, Function<Path, OptionalDouble> limit) {
    Path below = Path.of("/").relativize(Path.of("/").resolve(group).normalize());
    return Stream.iterate(top.resolve(below), at -> at.startsWith(top), Path::getParent).map(limit);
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
