package dev.starling.metrics;

import dev.starling.check.Check;
import dev.starling.measure.Spread;
import dev.starling.platform.Platform;
import dev.starling.saved.IoErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes and reads {@code metrics.csv}: a header line and one line per {@link MetricsRow}, in UTF-8
 * with commas and line feeds. An empty cell means "unknown". Each row is flushed, so the file of a
 * killed run is complete up to its last row. Numbers are the shortest decimals that round-trip. A
 * writer is used by one thread.
 */
public final class MetricsCsv implements AutoCloseable {
  private final Path file;
  private final Set<String> metrics = new LinkedHashSet<>();
  private Writer out;

  private MetricsCsv(Path file) {
    this.file = file;
  }

  /**
   * Creates the file and writes the header.
   *
   * @throws UncheckedIOException if the file exists or cannot be written
   */
  public static MetricsCsv create(Path file) {
    MetricsCsv csv = new MetricsCsv(file);
    IoErrors.run(
        "cannot start " + file,
        () -> {
          csv.out = Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW);
          csv.out.append(csv.header()).flush();
        });
    return csv;
  }

  /**
   * Reopens the file of a run that resumes at run time {@code seconds}, and removes the rows from
   * that time on.
   *
   * @throws UncheckedIOException if the file cannot be read or written
   */
  public static MetricsCsv resume(Path file, double seconds) {
    List<MetricsRow> kept = read(file).stream().filter(row -> row.seconds() < seconds).toList();
    MetricsCsv csv = new MetricsCsv(file);
    kept.forEach(row -> csv.metrics.addAll(row.custom().keySet()));
    IoErrors.run("cannot resume " + file, () -> csv.replace(kept));
    return csv;
  }

  private void replace(List<MetricsRow> rows) throws IOException {
    Path unfinished = file.resolveSibling("." + file.getFileName() + ".tmp");
    Files.writeString(
        unfinished, rows.stream().map(this::line).collect(Collectors.joining("", header(), "")));
    Platform.current().replace(unfinished, file);
    out = Files.newBufferedWriter(file, StandardOpenOption.APPEND);
  }

  public Path file() {
    return file;
  }

  /** Appends one row and flushes it. The first value of a user's metric adds its columns. */
  public void append(MetricsRow row) {
    IoErrors.run(
        "cannot append to " + file,
        () -> {
          if (metrics.addAll(row.custom().keySet())) {
            out.close();
            replace(read(file));
          }
          out.append(line(row)).flush();
        });
  }

  @Override
  public void close() {
    IoErrors.run("cannot close " + file, out::close);
  }

  /** Returns the data dictionary as CSV: name, unit, meaning. */
  public static String dictionary(List<String> metrics) {
    return Stream.concat(
            Arrays.stream(MetricsColumn.values())
                .map(each -> each.title() + "," + each.unit() + ",\"" + each.meaning() + "\"\n"),
            metrics.stream()
                .flatMap(name -> MetricsRow.titlesOf(name).stream())
                .map(title ->
                    title + ",,\"a metric of the model or the algorithm, over learners\"\n"))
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
    List<String> metrics = MetricsRow.metricsIn(titles);
    List<MetricsRow> rows = new ArrayList<>(lines.size() - 1);
    for (int i = 1; i < lines.size(); i++) {
      rows.add(row(file, i + 1, titles, metrics, lines.get(i)));
    }
    return rows;
  }

  private Stream<String> titles() {
    return Stream.concat(
        Arrays.stream(MetricsColumn.values()).map(MetricsColumn::title),
        metrics.stream().flatMap(name -> MetricsRow.titlesOf(name).stream()));
  }

  private String header() {
    return titles().collect(Collectors.joining(",", "", "\n"));
  }

  private String line(MetricsRow row) {
    Map<String, Number> cells = row.byTitle();
    return titles()
        .map(title -> Objects.toString(cells.get(title), ""))
        .collect(Collectors.joining(",", "", "\n"));
  }

  private static void requireColumn(Path file, List<String> titles, MetricsColumn column) {
    if (!titles.contains(column.title())) {
      throw new IllegalArgumentException(
          file + " line 1: no column \"" + column.title() + "\": not a metrics file");
    }
  }

  private static MetricsRow row(
      Path file, int number, List<String> titles, List<String> metrics, String line) {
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
      Map<String, Spread> custom = new LinkedHashMap<>();
      for (String name : metrics) {
        List<String> texts =
            MetricsRow.titlesOf(name).stream().map(title -> cells[titles.indexOf(title)]).toList();
        if (!texts.getFirst().isEmpty()) {
          double[] parts = texts.stream().mapToDouble(Double::parseDouble).toArray();
          custom.put(name, new Spread(parts[0], parts[1], parts[2]));
        }
      }
      return new MetricsRow(values, custom).validated();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%s line %d: %s".formatted(file, number, e.getMessage()), e);
    }
  }
}
