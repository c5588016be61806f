package dev.starling.data.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses the directory for temporary files whose purpose is to save memory. */
public final class SpillDirectory {
  private static final Path DEFAULT = Path.of("/tmp");

  /** The place for large temporary files in file-hierarchy(7). */
  private static final Path LARGE = Path.of("/var/tmp");

  private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

  private SpillDirectory() {}

  /** Returns {@code java.io.tmpdir}, or /var/tmp in place of a /tmp that is not on a disk. */
  public static Path get() {
    return choose(Path.of(System.getProperty("java.io.tmpdir")), SpillDirectory::isWritableDisk);
  }

  static Path choose(Path temporary, Predicate<Path> isWritableDisk) {
    return temporary.equals(DEFAULT) && !isWritableDisk.test(DEFAULT) && isWritableDisk.test(LARGE)
        ? LARGE
        : temporary;
  }

  static boolean isWritableDisk(Path directory) {
    try {
      return Files.isWritable(directory)
          && !IN_MEMORY.contains(Files.getFileStore(directory).type());
    } catch (IOException unknownMount) {
      return false;
    }
  }
}
