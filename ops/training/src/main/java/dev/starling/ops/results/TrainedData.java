package dev.starling.ops.results;

import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSplit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Knows the data of a run again, by a line of its {@code versions.txt}. The seed draws other rows
 * to be held out once a file has more or fewer of them. Stateless.
 */
public final class TrainedData {
  private static final String KEY = "data ";

  private TrainedData() {}

  /** The line, with its end. */
  static String line(String print) {
    return KEY + inOneLine(print) + "\n";
  }

  /** Names of classes may have line ends. */
  private static String inOneLine(String print) {
    return print.replaceAll("\\R", " ");
  }

  /**
   * Compares the data that are there now with those that were.
   *
   * @param versions the file of the run; without it, or without the line, nothing is known
   * @return what has changed, for people; empty when nothing has
   */
  public static Optional<String> change(Path versions, DataSplit now) {
    if (!Files.isRegularFile(versions)) {
      return Optional.empty();
    }
    String print = inOneLine(DataFingerprint.of(now, true));
    try (Stream<String> lines = Files.lines(versions)) {
      return lines
          .filter(line -> line.startsWith(KEY))
          .map(line -> line.substring(KEY.length()))
          .filter(then -> !then.equals(print))
          .findFirst()
          .map(
              then ->
                  "the data have changed since the run, so it may have trained on some of these"
                      + " samples: %s now, and %s then".formatted(print, then));
    } catch (IOException fault) {
      throw new UncheckedIOException("cannot read " + versions + ": " + fault.getMessage(), fault);
    }
  }
}
