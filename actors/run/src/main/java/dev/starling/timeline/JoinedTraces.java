package dev.starling.timeline;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Makes one trace of those that several processes of one machine have written: their clocks have
 * one beginning, and their numbers tell them apart.
 */
public final class JoinedTraces {
  private JoinedTraces() {}

  /**
   * Writes {@code whole} and removes {@code parts}; one that is not there had nothing to tell.
   *
   * @param parts as {@link TraceFile} writes them
   */
  public static void join(List<Path> parts, Path whole) {
    List<Path> written = parts.stream().filter(Files::exists).toList();
    try (BufferedWriter into = Files.newBufferedWriter(whole)) {
      into.write("{\"displayTimeUnit\":\"ms\",\"traceEvents\":[");
      String between = "\n";
      for (Path part : written) {
        into.write(between);
        copyEvents(part, into);
        between = ",\n";
      }
      into.write("\n]}\n");
    } catch (IOException fault) {
      throw new UncheckedIOException("cannot write the timeline " + whole + ": " + fault, fault);
    }
    written.forEach(JoinedTraces::remove);
  }

  /** Each event is a line, between one that begins the file and one that ends it. */
  private static void copyEvents(Path part, BufferedWriter into) throws IOException {
    try (BufferedReader lines = Files.newBufferedReader(part)) {
      lines.readLine();
      String before = "";
      for (String line = lines.readLine();
          line != null && !line.startsWith(ChromeTrace.END_OF_EVENTS);
          line = lines.readLine()) {
        into.write(before + line);
        before = "\n";
      }
    }
  }

  private static void remove(Path part) {
    try {
      Files.delete(part);
    } catch (IOException stays) {
      // It is in the whole, and harms nobody.
    }
  }
}
