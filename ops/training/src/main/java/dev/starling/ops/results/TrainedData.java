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
 * Detects that a run's data have changed, by a fingerprint in its {@code versions.txt}. This
 * matters because the same seed holds out different rows once the number of rows changes.
 */
public final class TrainedData {
  private static final String KEY = "data ";

  private TrainedData() {}

  /** Returns the terminated line for {@code versions.txt}. */
  static String line(String fingerprint) {
    return KEY + inOneLine(fingerprint) + "\n";
  }

  /** Replaces line breaks, which class names may contain. */
  private static String inOneLine(String fingerprint) {
    return fingerprint.replaceAll("\\R", " ");
  }

  /**
   * Returns whether a run's {@code versions.txt} has this fingerprint; false if it is unreadable.
   */
  static boolean isSame(Path versions, String fingerprint) {
    try {
      return Files.readAllLines(versions).contains(KEY + inOneLine(fingerprint));
    } catch (IOException noRecord) {
      return false;
    }
  }

  /**
   * Returns a warning if the data differ from those of the run.
   *
   * @param versions the run's {@code versions.txt}; without the file or the line there is no
   *     warning
   */
  public static Optional<String> change(Path versions, DataSplit now) {
    if (!Files.isRegularFile(versions)) {
      return Optional.empty();
    }
    String fingerprint = inOneLine(DataFingerprint.of(now, true));
    try (Stream<String> lines = Files.lines(versions)) {
      return lines
          .filter(line -> line.startsWith(KEY))
          .map(line -> line.substring(KEY.length()))
          .filter(then -> !then.equals(fingerprint))
          .findFirst()
          .map(
              then ->
                  "the data have changed since the run, so it may have trained on some of these"
                      + " samples: %s now, and %s then".formatted(fingerprint, then));
    } catch (IOException fault) {
      throw new UncheckedIOException("cannot read " + versions + ": " + fault.getMessage(), fault);
    }
  }
}
