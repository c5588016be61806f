package dev.starling.ops.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What systemd does when a user logs out for good: with {@code RemoveIPC=yes}, its default, it
 * removes what the user has in {@code /dev/shm}, and a node that goes on loses its media driver.
 * Stateless.
 */
final class Logouts {
  /** Users below belong to the system, and keep their files. */
  private static final int FIRST_ORDINARY_USER = 1000;

  private static final List<String> NO = List.of("no", "false", "off", "0", "n", "f");

  private Logouts() {}

  /**
   * Whether the files of a user are removed.
   *
   * @param root of the file system
   */
  static boolean removeSharedMemory(Path root, String user, int userId) {
    return userId >= FIRST_ORDINARY_USER
        && Files.exists(root.resolve("run/systemd/users/" + userId))
        && !Files.exists(root.resolve("var/lib/systemd/linger/" + user))
        && !NO.contains(removeIpc(root));
  }

  /** The last setting wins; empty without one. */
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
