package dev.starling.rundir;

import dev.starling.saved.IoErrors;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads files of lines such as {@code blas-kernels Haswell}, like {@code versions.txt}. */
public final class RecordedLines {
  private RecordedLines() {}

  /** Returns the lines of a file; empty if there is no such file. */
  public static List<String> of(Path file) {
    return Files.isRegularFile(file) ? text(file).lines().toList() : List.of();
  }

  /** Reads a file that may be a user's own, in any encoding, or end within a character. */
  public static String text(Path file) {
    byte[] bytes = IoErrors.get("cannot read " + file, () -> Files.readAllBytes(file));
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Returns the rest of the first line that begins with {@code prefix}. */
  public static Optional<String> after(String prefix, Path file) {
    return of(file).stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()).strip())
        .findFirst();
  }
}
