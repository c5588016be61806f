package dev.starling.metrics;

import dev.starling.check.Check;
import dev.starling.platform.Platform;
import dev.starling.saved.IoErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Writes and reads {@code metrics.csv}: a header line and one line per {@link MetricsRow}, in UTF-8
 * with commas and line feeds. An empty cell means "unknown". Each row is flushed, so the file of a
 * killed run is complete up to its last row. Numbers are the shortest decimals that round-trip. A
 * writer is used by one thread.
 */
public final class MetricsCsv implements AutoCloseable {
  private final Path file;
  private final Writer out;
  private final StringBuilder line = new StringBuilder(512);

  private MetricsCsv(Path file, Writer out) {
    this.file = file;
    this.out = out;
  }

  /**
   * Creates the file and writes the header.
   *
   * @throws UncheckedIOException if the file exists or cannot be written
   */
  public static MetricsCsv create(Path file) {
    try {
      Writer out =
          Files.newBufferedWriter(file, StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW);
      MetricsCsv csv = new MetricsCsv(file, out);
      csv.line.append(
          Arrays.stream(MetricsColumn.values())
              .map(MetricsColumn::title)
              .collect(Collectors.joining(",")));
      csv.endLine();
      return csv;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + file + ": " + IoErrors.reason(e), e);
    }
  }

  /**
   * Reopens the file of a run that resumes at run time {@code seconds}, and removes the rows from
   * that time on.
   *
   * @throws UncheckedIOException if the file cannot be read or written
   */
  public static MetricsCsv resume(Path file, double seconds) {
    List<MetricsRow> kept = read(file).stream().filter(row -> row.seconds() < seconds).toList();
    Path unfinished = file.resolveSibling("." + file.getFileName() + ".tmp");
    try {
      Files.deleteIfExists(unfinished);
      try (MetricsCsv whole = create(unfinished)) {
        kept.forEach(whole::append);
      }
      Platform.current().replace(unfinished, file);
      Writer out = Files.newBufferedWriter(file, StandardCharsets.UTF_8, StandardOpenOption.APPEND);
      return new MetricsCsv(file, out);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot resume " + file + ": " + IoErrors.reason(e), e);
    }
  }

  public Path file() {
    return file;
  }

  /** Appends one row and flushes it to the file. */
  public void append(MetricsRow row) {
    String separator = "";
    for (MetricsColumn column : MetricsColumn.values()) {
      line.append(separator).append(cell(row.cells().get(column)));
      separator = ",";
    }
    IoErrors.run("cannot append to " + file, this::endLine);
  }

  @Override
  public void close() {
    IoErrors.run("cannot close " + file, out::close);
  }

  /** Returns the data dictionary as CSV: name, unit, meaning. */
  public static String dictionary() {
    return Arrays.stream(MetricsColumn.values())
        .map(column -> column.title() + "," + column.unit() + ",\"" + column.meaning() + "\"\n")
        .collect(Collectors.joining("", "name,unit,meaning\n", ""));
  }

  /**
   * Reads a file. Columns are matched by name: unknown ones are ignored, and missing ones are
   * empty. An unterminated last line, left by a killed run, is skipped.
   *
   * @throws IllegalArgumentException if the file is malformed; the message names the line
   * @throws UncheckedIOException if it cannot be read
   */
  public static List<MetricsRow> read(Path file) {
    return parse(file, IoErrors.get("cannot read " + file, () -> Files.readString(file)));
  }

  /** Parses the text of a file, as {@link #read} does. */
  public static List<MetricsRow> parse(Path file, String text) {
    List<String> lines = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    Check.argument(!lines.isEmpty(), "%s is empty: it has no header line", file);
    List<String> titles = List.of(lines.get(0).split(",", -1));
    requireColumn(file, titles, MetricsColumn.SECONDS);
    requireColumn(file, titles, MetricsColumn.UPDATES_MEAN);
    List<MetricsRow> rows = new ArrayList<>(lines.size() - 1);
    for (int i = 1; i < lines.size(); i++) {
      rows.add(row(file, i + 1, titles, lines.get(i)));
    }
    return rows;
  }

  private void endLine() throws IOException {
    out.append(line).append('\n').flush();
    line.setLength(0);
  }

  private static String cell(Number value) {
    return value == null ? "" : value.toString();
  }

  private static void requireColumn(Path file, List<String> titles, MetricsColumn column) {
    if (!titles.contains(column.title())) {
      throw new IllegalArgumentException(
          file + " line 1: no column \"" + column.title() + "\": not a metrics file");
    }
  }

  private static MetricsRow row(Path file, int number, List<String> titles, String line) {
    String[] cells = line.split(",", -1);
    if (cells.length != titles.size()) {
      throw new IllegalArgumentException(
          "%s line %d: %d cells, must be %d as in the header"
              .formatted(file, number, cells.length, titles.size()));
    }
    try {
      Map<MetricsColumn, Number> values = new EnumMap<>(MetricsColumn.class);
      for (MetricsColumn column : MetricsColumn.values()) {
        int index = titles.lastIndexOf(column.title());
        if (index >= 0 && !cells[index].isEmpty()) {
          values.put(column, column.parse(cells[index]));
        }
      }
      return new MetricsRow(values).validated();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%s line %d: %s".formatted(file, number, e.getMessage()), e);
    }
  }
}
