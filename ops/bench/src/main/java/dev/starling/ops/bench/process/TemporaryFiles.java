package dev.starling.ops.bench.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.IoUtil;
import org.apache.commons.io.function.Uncheck;

/**
 * Tracks the benchmarks' temporary files, so that they are deleted even after Ctrl-C. Thread-safe.
 */
public final class TemporaryFiles {
  private static final Set<Path> EXISTING = ConcurrentHashMap.newKeySet();

  private TemporaryFiles() {}

  /** Creates a folder, which the caller must {@link #remove}. */
  public static Path folder(String prefix) {
    return noted(Uncheck.get(() -> Files.createTempDirectory(prefix)));
  }

  /** Creates an empty file, which the caller must {@link #remove}. */
  public static Path file(String prefix, String suffix) {
    return noted(Uncheck.get(() -> Files.createTempFile(prefix, suffix)));
  }

  private static Path noted(Path file) {
    EXISTING.add(file);
    return file;
  }

  /** Exempts a file from cleanup, because a message refers the user to it. */
  public static Path keep(Path file) {
    EXISTING.remove(file);
    return file;
  }

  /** Deletes a file, or a folder recursively. Ignores failures. */
  public static void remove(Path file) {
    EXISTING.remove(file);
    IoUtil.delete(file.toFile(), true);
  }

  /** Deletes all tracked files when a benchmark is aborted. */
  public static void removeAll() {
    List.copyOf(EXISTING).forEach(TemporaryFiles::remove);
  }
}
