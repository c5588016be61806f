package dev.starling.ops;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The Maven modules of this checkout, as the parent POM lists them. */
final class Modules {
  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

  private Modules() {}

  /** Returns the directory of each module, relative to {@code ops}. */
  static List<Path> directories() {
    try {
      return MODULE
          .matcher(Files.readString(Path.of("../pom.xml")))
          .results()
          .map(module -> Path.of("..", module.group(1)))
          .toList();
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }
}
