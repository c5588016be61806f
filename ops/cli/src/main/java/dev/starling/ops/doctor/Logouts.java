package dev.starling.ops.doctor;

import dev.starling.platform.SystemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Detects whether systemd deletes a user's files in {@code /dev/shm} at the user's last logout. It
 * does so with {@code RemoveIPC=yes}, the default, and a node that keeps running then loses its
 * media driver. Stateless.
 */
final class Logouts {
  /** Lower UIDs are system users, whose files systemd keeps. */
  private static final int FIRST_ORDINARY_USER = 1000;

  private static final List<String> NO = List.of("no", "false", "off", "0", "n", "f");

  private Logouts() {}

  /**
   * Returns true if the user's shared-memory files are removed at logout.
   *
   * @param root the file system root
   */
  static boolean removeSharedMemory(Path root, String user, int userId) {
    return userId >= FIRST_ORDINARY_USER
        && Files.exists(root.resolve("run/systemd/users/" + userId))
        && !Files.exists(root.resolve("var/lib/systemd/linger/" + user))
        && !NO.contains(removeIpc(root));
  }

  /** Returns the value of {@code RemoveIPC}, where the last setting wins; empty if unset. */
  private static String removeIpc(Path root) {
    Stream<Path> main = Stream.of("usr/lib/systemd", "etc/systemd").map(root::resolve);
    Stream<Path> more =
        Stream.of("usr/lib/systemd", "run/systemd", "etc/systemd")
            .flatMap(place -> files(root.resolve(place).resolve("logind.conf.d")))
            .sorted(Comparator.comparing(Path::getFileName));
    return Stream.concat(main.map(place -> place.resolve("logind.conf")), more)
        .flatMap(file -> SystemFiles.text(file).lines())
        .filter(line -> line.startsWith("RemoveIPC="))
        .map(line -> line.substring(line.indexOf('=') + 1).strip())
        .reduce("", (before, next) -> next);
  }

  private static Stream<Path> files(Path folder) {
    try (Stream<Path> listed = Files.list(folder)) {
      return listed.filter(file -> file.toString().endsWith(".conf")).toList().stream();
    } catch (IOException absent) {
      return Stream.empty();
    }
  }
}
