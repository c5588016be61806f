package dev.starling.ops.bench.process;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Locates files of the installation by their position relative to {@code starling-ops.jar}. */
final class ProductJar {
  private static final String NAME = "starling-ops.jar";

  private ProductJar() {}

  /**
   * Resolves {@code path} against the directory of the jar.
   *
   * @return empty if the jar is not on the class path, as in unit tests
   */
  static Optional<Path> sibling(String path) {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(Path::of)
        .filter(entry -> entry.endsWith(NAME))
        .findFirst()
        .map(jar -> jar.toAbsolutePath().resolveSibling(path).normalize());
  }
}
