package dev.starling.python;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A reference to an object in a user's Python code: {@code python:FILE:NAME[?OPTIONS]}. Parsing it
 * neither reads nor runs the file.
 *
 * @param file a source file {@code *.py}, or a pickled dict {@code *.pkl} from the Python package
 * @param name a global of the source file, or a key of the dict
 * @param options the text after the question mark; may be empty
 */
public record PythonCode(Path file, String name, String options) {
  public static final String PREFIX = "python:";

  private static final Pattern SYNTAX =
      Pattern.compile(PREFIX + "(.+?\\.(?:py|pkl)):([^:?/]+)(?:\\?(.*))?");

  /** Returns whether the name of a model or an algorithm refers to Python code. */
  public static boolean isNamedBy(String text) {
    return text.startsWith(PREFIX);
  }

  /**
   * @throws IllegalArgumentException if the text is no such reference
   */
  public static PythonCode parse(String text) {
    Matcher parts = SYNTAX.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "'%s' must name a Python file and a function or class in it, as in python:net.py:make"
              .formatted(text));
    }
    return new PythonCode(
        Path.of(parts.group(1)), parts.group(2), Objects.requireNonNullElse(parts.group(3), ""));
  }

  public PythonCode withFile(Path other) {
    return new PythonCode(other, name, options);
  }

  /**
   * Returns the file, and the modules in or below its directory that its import statements name,
   * also indirectly. Runs none of them. A pickle holds such modules itself.
   *
   * @throws PythonException if there is no Python to parse a source file
   */
  public List<Path> files() {
    if (!file.toString().endsWith(".py") || !Files.isRegularFile(file)) {
      return List.of(file);
    }
    try (PythonWorker worker = PythonWorker.acquire("environment")) {
      return Stream.of(worker.call("sources", file.toString()).split("\0")).map(Path::of).toList();
    }
  }

  /** Returns the text that {@link #parse} reads. */
  @Override
  public String toString() {
    return PREFIX + file + ":" + name + (options.isEmpty() ? "" : "?" + options);
  }
}
