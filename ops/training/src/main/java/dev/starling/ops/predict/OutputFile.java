package dev.starling.ops.predict;

import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.text.OutputCodec;
import dev.starling.data.text.TextFile;
import dev.starling.ops.process.Interruption;
import dev.starling.platform.Platform;
import dev.starling.rundir.RunLock;
import dev.starling.saved.IoErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Writes predictions through a temporary file and a rename, so that readers never see partial
 * output. A target that is not a regular file, such as a pipe, is written directly. Stateless.
 */
public final class OutputFile {
  /** A value that is no object, with its colon. */
  private static final Pattern JSON_VALUE =
      Pattern.compile("(?<=\"):(?!\\{)(\"(?:[^\"\\\\]++|\\\\.)*+\"|[^,}]*)");

  private OutputFile() {}

  /** Produces the bytes of the file. */
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Writes the file. One that exists keeps its permissions.
   *
   * @param columns those of the input
   * @throws IllegalArgumentException if it has other columns than the predictions for these, or is
   *     being written
   * @throws IOException with the file's name, if it cannot be written
   */
  public static void write(
      Path file,
      List<String> columns,
      Predictions predictions,
      Interruption interruption,
      Content content)
      throws IOException {
    if (Files.isRegularFile(file)
        && Files.size(file) > 0
        && !holdsPredictions(file, columns, predictions)) {
      throw new IllegalArgumentException(
          "--out %s exists, and does not hold predictions for these columns and classes: remove it or name another file"
              .formatted(file));
    }
    write(file, interruption, content);
  }

  /** Claims and writes a file, whatever it holds. */
  public static void write(Path file, Interruption interruption, Content content)
      throws IOException {
    try {
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        try (OutputStream out = Files.newOutputStream(file)) {
          content.writeTo(out);
        }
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
    try (RunLock held =
        RunLock.claim(file, file.resolveSibling("." + file.getFileName() + ".lock"))) {
      // A signal halts the JVM, which runs neither the finally block nor shutdown hooks.
      interruption.endAfter(() -> {
        IoUtil.delete(unfinished.toFile(), true);
        held.close();
      });
      try {
        try (OutputStream out = Files.newOutputStream(unfinished)) {
          if (Files.exists(file)
              && Files.getFileAttributeView(file, PosixFileAttributeView.class) != null) {
            Files.setPosixFilePermissions(unfinished, Files.getPosixFilePermissions(file));
          }
          content.writeTo(out);
        }
        Platform.current().replace(unfinished, file);
      } finally {
        Files.deleteIfExists(unfinished);
      }
    }
  }

  /**
   * Returns whether the file has exactly the columns that are about to be written, in any format.
   */
  private static boolean holdsPredictions(
      Path file, List<String> columns, Predictions predictions) {
    List<String> classes = predictions.classes();
    List<String> names = PredictionWriter.names(columns, classes);
    if (names.getLast().equals(predictions.target())) {
      // The table that the model was trained on would look like its predictions.
      return false;
    }
    try {
      if (ParquetFile.isParquet(file)) {
        return ParquetFile.of(file).names().equals(names);
      }
      return Stream.of(
              new CsvSyntax(names, DecimalMark.POINT).header(),
              new CsvSyntax(names, DecimalMark.COMMA).header(),
              String.join("", new JsonSyntax(columns, classes).delimiters()))
          .map(header -> withoutValues(header.lines().findFirst().orElseThrow()))
          .anyMatch(withoutValues(firstLineOf(file))::equals);
    } catch (IOException | RuntimeException unreadable) {
      return false;
    }
  }

  private static String firstLineOf(Path file) throws IOException {
    try (BufferedReader text =
        TextFile.of(file.toString(), () -> OutputCodec.open(file), "UTF-8").open()) {
      return Objects.toString(text.readLine());
    }
  }

  /** Reduces a line of JSON to its keys. */
  private static String withoutValues(String line) {
    return line.startsWith("{") ? JSON_VALUE.matcher(line).replaceAll("") : line;
  }
}
