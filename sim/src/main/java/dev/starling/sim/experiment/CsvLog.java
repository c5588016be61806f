package dev.starling.sim.experiment;

import dev.starling.config.RunConfigException;
import dev.starling.data.text.CommaLine;
import dev.starling.platform.Platform;
import dev.starling.rundir.RecordedLines;
import dev.starling.saved.IoErrors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.commons.io.function.IORunnable;

/**
 * A CSV file of an experiment that survives a kill: a truncated last line is ignored, and a rewrite
 * is atomic.
 *
 * @param remedy ends the message about an unreadable row, such as "; remove the file"
 */
public record CsvLog(Path file, List<String> header, String remedy) {

  /** Returns the complete lines, including the stored header; empty if there is no file. */
  public List<String> lines() {
    String text = exists() ? RecordedLines.text(file) : "";
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
  }

  /**
   * Rearranges lines that a version with fewer columns has written; the new cells are empty.
   *
   * @param identifying the number of first columns, which must be the same
   * @return empty if those differ, or if a stored column is unknown
   */
  public Optional<List<String>> inCurrentColumns(List<String> lines, int identifying) {
    List<String> stored = lines.isEmpty() ? header : CommaLine.cells(lines.getFirst());
    if (stored.equals(header)) {
      return Optional.of(lines);
    }
    if (stored.size() < identifying
        || !stored.subList(0, identifying).equals(header.subList(0, identifying))
        || !header.containsAll(stored)) {
      return Optional.empty();
    }
    return Optional.of(lines.stream().map(line -> rearranged(line, stored)).toList());
  }

  /** Leaves a damaged line to {@link #forEachRow}, which reports it. */
  private String rearranged(String line, List<String> stored) {
    try {
      List<String> cells = CommaLine.cells(line);
      return cells.size() != stored.size()
          ? line
          : CommaLine.of(
              header.stream()
                  .map(name -> stored.contains(name) ? cells.get(stored.indexOf(name)) : "")
                  .toList());
    } catch (IllegalArgumentException damaged) {
      return line;
    }
  }

  public boolean exists() {
    return Files.exists(file);
  }

  /**
   * Passes the cells of each line below the header to {@code reader}.
   *
   * @throws RunConfigException with the line's number, if a line does not fit the header or the
   *     reader throws an IllegalArgumentException
   */
  public void forEachRow(List<String> lines, Consumer<List<String>> reader) {
    for (int i = 1; i < lines.size(); i++) {
      try {
        List<String> cells = lines.get(i).isEmpty() ? List.of() : CommaLine.cells(lines.get(i));
        if (cells.size() != header.size()) {
          throw new IllegalArgumentException(
              "the row has %d cells, not %d".formatted(cells.size(), header.size()));
        }
        reader.accept(cells);
      } catch (IllegalArgumentException e) {
        String reason = e instanceof NumberFormatException ? "the row cannot be read: " : "";
        throw new RunConfigException(
            "%s:%d: %s%s%s".formatted(file, i + 1, reason, e.getMessage(), remedy), e);
      }
    }
  }

  /** Appends rows, and creates the file if necessary. */
  public void append(List<List<String>> rows) {
    String text = (exists() ? "" : text(List.of(header))) + text(rows);
    write(
        () -> Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
  }

  /** Replaces all rows. */
  public void replace(List<List<String>> rows) {
    Path fresh = file.resolveSibling(file.getFileName() + ".part");
    write(() -> Files.writeString(fresh, text(List.of(header)) + text(rows)));
    write(() -> Platform.current().replace(fresh, file));
  }

  /** Replaces all rows, or removes the file if there are none. */
  public void replaceOrRemove(List<List<String>> rows) {
    if (rows.isEmpty()) {
      write(() -> Files.deleteIfExists(file));
    } else {
      replace(rows);
    }
  }

  /** Formats rows as terminated lines. */
  public static String text(List<List<String>> rows) {
    return rows.stream().map(row -> CommaLine.of(row) + "\n").collect(Collectors.joining());
  }

  private void write(IORunnable operation) {
    IoErrors.run("cannot write " + file, operation);
  }
}
