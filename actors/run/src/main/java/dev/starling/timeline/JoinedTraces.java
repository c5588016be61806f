package dev.starling.timeline;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.IoUtil;

/**
 * Merges the traces of several processes on one machine. Their clocks share an origin, and their
 * process ids distinguish them.
 */
public final class JoinedTraces {
  private JoinedTraces() {}

  /**
   * Writes the merged trace to {@code whole} and deletes {@code parts}. A missing part counts as
   * empty.
   *
   * @param parts files written by {@link TraceFile}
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
    // A leftover file is harmless: its events are in the merged trace.
    written.forEach(part -> IoUtil.delete(part.toFile(), true));
  }

  /** Copies the event lines, which lie between the header line and the trailer line. */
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
}
