package dev.starling.cluster.files;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A data directory whose files submitters may download. Follows the operator's symbolic links, as a
 * run does.
 *
 * @param hidden the cache of sent data, which is not served even if it lies in the directory
 */
record SharedFolder(Path root, Path hidden) {
  SharedFolder {
    root = root.toAbsolutePath().normalize();
  }

  /**
   * Returns the files, by relative name, that a run on this node reads for {@code path}; none
   * unless they lie in this directory.
   */
  Map<String, Path> list(String path) throws IOException {
    Path named = Path.of(path);
    Path place = root.resolve(String.valueOf(named.getFileName())).normalize();
    if (!root.equals(place.getParent())
        || !Files.exists(place)
        || (Files.exists(named) && !Files.isSameFile(named, place))) {
      return Map.of();
    }
    try (Stream<Path> files = Files.walk(place, FileVisitOption.FOLLOW_LINKS)) {
      return files
          .filter(this::isServed)
          .collect(Collectors.toMap(file -> root.relativize(file).toString(), file -> file));
    }
  }

  /** Returns the file of a relative name; empty if there is none in this directory. */
  Optional<Path> find(String name) {
    return Optional.of(root.resolve(name).normalize())
        .filter(file -> file.startsWith(root) && isServed(file));
  }

  private boolean isServed(Path file) {
    try {
      return Files.isRegularFile(file)
          && !(Files.exists(hidden) && file.toRealPath().startsWith(hidden.toRealPath()));
    } catch (IOException gone) {
      return false;
    }
  }
}
