package dev.starling.sim.sweep;

import dev.starling.config.RunConfigException;
import dev.starling.data.text.CommaLine;
import dev.starling.platform.Platform;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.LearningCurve;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.TrialHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The resumable result log of a sweep, {@code rows.csv}. A row is appended when its run finishes,
 * so a killed sweep loses only the runs in progress; a truncated last line is dropped on resume. At
 * the end the rows are sorted into plan order, so that the file does not depend on interruptions.
 * Not thread-safe.
 */
public final class SweepRows {
  public static final String FILE = "rows.csv";
  private static final String END = "\n";

  private final Path file;
  private final Experiment experiment;
  private final Map<List<String>, SweepRow> rows = new HashMap<>();

  private final CurveRows curves;

  private SweepRows(Path file, Experiment experiment) {
    this.file = file;
    this.experiment = experiment;
    curves = new CurveRows(directory(), experiment);
  }

  /**
   * Opens or creates {@code rows.csv} in {@code directory}.
   *
   * @throws RunConfigException if the stored rows belong to another experiment
   */
  public static SweepRows open(Path directory, Experiment experiment) {
    SweepRows rows = new SweepRows(directory.resolve(FILE), experiment);
    try {
      rows.readOrBegin();
      rows.curves.resume(rows.rows.keySet());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot use " + rows.file + ": " + e.getMessage(), e);
    }
    return rows;
  }

  /**
   * Returns whether {@code directory} holds rows whose columns {@code experiment} cannot continue.
   */
  public static boolean hasOtherColumns(Path directory, Experiment experiment) {
    Path file = directory.resolve(FILE);
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (Stream<String> lines = Files.lines(file)) {
      String header = CommaLine.of(SweepRow.header(experiment));
      return lines.findFirst().filter(stored -> !header.startsWith(stored)).isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot use " + file + ": " + e.getMessage(), e);
    }
  }

  Path directory() {
    return file.toAbsolutePath().getParent();
  }

  /** Returns whether the directory holds a finished run or a result of tuning. */
  boolean hasResults() {
    return !rows.isEmpty() || Files.exists(file.resolveSibling(TrialHost.TUNING_FILE));
  }

  /** Returns the row of one run; null if the run has not finished yet. */
  SweepRow find(SweepPoint point, long seed) {
    return rows.get(SweepRow.identity(experiment, point, seed));
  }

  void append(SweepRow row, LearningCurve curve) {
    rows.put(row.identity(), row);
    try {
      curves.append(row.identity(), curve);
      Files.writeString(file, row.toLine() + END, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
    }
  }

  /** Returns the rows of a point in seed order; all of them must exist. */
  List<SweepRow> of(SweepPoint point) {
    long first = point.firstSeed();
    return LongStream.range(first, first + point.seeds())
        .mapToObj(seed -> Objects.requireNonNull(find(point, seed), "a run is missing"))
        .toList();
  }

  /** Returns the learning curves of those runs of a point that have one. */
  List<LearningCurve> curvesOf(SweepPoint point) {
    return of(point).stream()
        .map(row -> curves.of(row.identity()))
        .filter(curve -> !curve.isEmpty())
        .toList();
  }

  /** Rewrites the files in plan order. */
  public void sort() {
    StringBuilder text = new StringBuilder(CommaLine.of(SweepRow.header(experiment))).append(END);
    for (SweepPoint point : experiment.points()) {
      of(point).forEach(row -> text.append(row.toLine()).append(END));
    }
    try {
      replace(text.toString());
      curves.sort(
          experiment.points().stream()
              .flatMap(point -> of(point).stream())
              .map(SweepRow::identity)
              .distinct()
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
    }
  }

  private void readOrBegin() throws IOException {
    String header = CommaLine.of(SweepRow.header(experiment));
    String text = Files.exists(file) ? Files.readString(file, StandardCharsets.UTF_8) : "";
    String whole = text.substring(0, text.lastIndexOf(END) + 1);
    if (whole.isEmpty()) {
      replace(header + END);
      return;
    }
    String stored = whole.lines().findFirst().orElseThrow();
    if (header.startsWith(stored + ",")) {
      // Written by a version with fewer metrics: pad the rows with the new trailing columns.
      String empty = header.substring(stored.length()).replaceAll("[^,]", "");
      whole =
          whole
              .lines()
              .skip(1)
              .map(line -> line + empty + END)
              .collect(Collectors.joining("", header + END, ""));
      text = whole;
      replace(whole);
    }
    List<String> lines = whole.lines().toList();
    if (!lines.get(0).equals(header)) {
      throw foreign(1);
    }
    Set<List<String>> planned = new HashSet<>();
    for (SweepPoint point : experiment.points()) {
      for (int k = 0; k < point.seeds(); k++) {
        planned.add(SweepRow.identity(experiment, point, point.firstSeed() + k));
      }
    }
    for (int i = 1; i < lines.size(); i++) {
      SweepRow row = parse(lines.get(i), i + 1);
      if (!planned.contains(row.identity())) {
        throw foreign(i + 1);
      }
      rows.put(row.identity(), row);
    }
    if (whole.length() < text.length()) {
      replace(whole);
    }
  }

  private SweepRow parse(String line, int number) {
    try {
      return SweepRow.parse(experiment, line);
    } catch (IllegalArgumentException e) {
      throw new RunConfigException(
          file + ":" + number + ": the row cannot be read: " + e.getMessage(), e);
    }
  }

  private RunConfigException foreign(int line) {
    return new RunConfigException(
        file
            + ":"
            + line
            + ": belongs to another experiment, or to other settings of this one; choose another"
            + " directory with --out, or remove this one");
  }

  private void replace(String text) throws IOException {
    replace(file, text);
  }

  /** Replaces a file's text atomically. */
  static void replace(Path file, String text) throws IOException {
    Path fresh = file.resolveSibling(file.getFileName() + ".part");
    Files.writeString(fresh, text);
    Platform.current().replace(fresh, file);
  }
}
