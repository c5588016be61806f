package dev.starling.ops.predict;

import dev.starling.saved.FileFault;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A file that a reader finds whole or not at all: it takes its name when all is written, so that it
 * may even be the one that is read. What is no file, such as a pipe, is written to as it is.
 * Stateless.
 */
public final class OutputFile {
  private OutputFile() {}

  /** Writes text. */
  public interface Content {
    void writeTo(Writer out) throws IOException;
  }

  /**
   * Writes UTF-8, over an older file if there is one.
   *
   * @throws IOException naming the file, when it cannot be written
   */
  public static void write(Path file, Content content) throws IOException {
    try {
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        fill(file, content);
      } else {
        replace(Files.exists(file) ? file.toRealPath() : file.toAbsolutePath(), content);
      }
    } catch (IOException fault) {
      throw new IOException("cannot write " + file + ": " + FileFault.words(fault), fault);
    }
  }

  private static void replace(Path file, Content content) throws IOException {
    Path unfinished = file.resolveSibling("." + file.getFileName() + ".tmp");
    try {
      fill(unfinished, content);
      Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  private static void fill(Path file, Content content) throws IOException {
    try (Writer out = Files.newBufferedWriter(file, StandardCharsets.UTF_8)) {
      content.writeTo(out);
    }
  }
}
