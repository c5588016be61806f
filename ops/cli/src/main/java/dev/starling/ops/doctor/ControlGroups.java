package dev.starling.ops.doctor;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How many processors the control groups of a process allow. A limit stands in the process's own
 * group, such as that of a systemd unit, or in one above it. Stateless.
 */
final class ControlGroups {
  private static final String CPU = "cpu";

  private ControlGroups() {}

  /**
   * The smallest limit, which may be a fraction; absent without one.
   *
   * @param groups text of {@code /proc/self/cgroup}: a line for each hierarchy of version 1, and
   *     one without controllers for version 2
   * @param mounted where the groups are, {@code /sys/fs/cgroup}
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

  /** Of a group and all above it; in a container the first of them may not be there. */
  private static Stream<OptionalDouble> upwards(
      Path top, String group, Function<Path, OptionalDouble> limit) {
    Path below = Path.of("/").relativize(Path.of("/").resolve(group).normalize());
    return Stream.iterate(top.resolve(below), at -> at.startsWith(top), Path::getParent).map(limit);
  }

  /** Processors of "QUOTA PERIOD" in microseconds; none for "max" or -1. */
  static OptionalDouble quota(String text) {
    String[] parts = text.strip().split(" +", -1);
    if (parts.length != 2 || !parts[0].matches("[0-9]+") || !parts[1].matches("[1-9][0-9]*")) {
      return OptionalDouble.empty();
    }
    return OptionalDouble.of(Double.parseDouble(parts[0]) / Double.parseDouble(parts[1]));
  }
}
