package dev.starling.rundir;

import java.io.IOException;
import java.io.UncheckedIOException;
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
    try {
      // The file may be a user's own, in any encoding, which readAllLines would refuse.
      return Files.isRegularFile(file)
          ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList()
          : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /** Returns the rest of the first line that begins with {@code prefix}. */
  public static Optional<String> after(String prefix, Path file) {
    return of(file).stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()).strip())
        .findFirst();
  }
}
