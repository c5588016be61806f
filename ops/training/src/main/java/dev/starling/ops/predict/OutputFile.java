package dev.starling.ops.predict;

import dev.starling.ops.process.Interruption;
import dev.starling.platform.Platform;
import dev.starling.saved.IoErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;

/**
 * Writes a file through a temporary file and a rename, so that readers never see partial output and
 * the output may replace the input. A target that is not a regular file, such as a pipe, is written
 * directly. Stateless.
 */
public final class OutputFile {
  private OutputFile() {}

  /** Produces the bytes of the file. */
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Writes the file, replacing any existing one.
   *
   * @throws IOException with the file's name, if it cannot be written
   */
  public static void write(Path file, Interruption interruption, Content content)
      throws IOException {
    try {
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        fill(file, content);
      } else {
        replace(
            Files.exists(file) ? file.toRealPath() : file.toAbsolutePath(), interruption, content);
      }
    } catch (IOException fault) {
      throw new IOException("cannot write " + file + ": " + IoErrors.reason(fault), fault);
    }
  }

  private static void replace(Path file, Interruption interruption, Content content)
      throws IOException {
    Path unfinished = file.resolveSibling("." + file.getFileName() + ".tmp");
    // A signal halts the JVM, which runs neither the finally block nor shutdown hooks.
    interruption.endAfter(() -> IoUtil.delete(unfinished.toFile(), true));
    try {
      fill(unfinished, content);
      Platform.current().replace(unfinished, file);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  private static void fill(Path file, Content content) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      content.writeTo(out);
    }
  }
}
