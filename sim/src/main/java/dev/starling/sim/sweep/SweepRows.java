package dev.starling.sim.sweep;

import dev.starling.config.RunConfigException;
import dev.starling.data.text.CommaLine;
import dev.starling.platform.Platform;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.LearningCurve;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.TrialHost;
import dev.starling.stored.Releases;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
  private final String release;
  private final Map<List<String>, SweepRow> rows = new HashMap<>();

  /** The rows of each point after {@link #byRelease}; otherwise empty. */
  private final Map<SweepPoint, List<SweepRow>> parts;

  private final CurveRows curves;

  private SweepRows(
      Path file,
      Experiment experiment,
      String release,
      Map<SweepPoint, List<SweepRow>> parts,
      CurveRows curves) {
    this.file = file;
    this.experiment = experiment;
    this.release = release;
    this.parts = parts;
    this.curves = curves;
  }

  /**
   * Opens or creates {@code rows.csv} in {@code directory}.
   *
   * @param release the version of Starling that makes the remaining runs
   * @throws RunConfigException if the stored rows belong to another experiment
   */
  public static SweepRows open(Path directory, Experiment experiment, String release) {
    SweepRows rows =
        new SweepRows(
            directory.resolve(FILE),
            experiment,
            release,
            Map.of(),
            new CurveRows(directory, experiment));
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
      return lines.findFirst().filter(stored -> newColumns(stored, experiment) < 0).isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot use " + file + ": " + e.getMessage(), e);
    }
  }

  /** Returns how many metrics' columns a stored header lacks; -1 if it differs otherwise. */
  private static int newColumns(String storedHeader, Experiment experiment) {
    List<String> all = SweepRow.header(experiment);
    List<String> stored =
        CommaLine.cells(storedHeader.replaceFirst("," + Releases.COLUMN + "$", ""));
    return stored.size() < all.size() && stored.equals(all.subList(0, stored.size()))
        ? all.size() - 1 - stored.size()
        : -1;
  }

  /** Returns the experiment whose points these rows belong to. */
  public Experiment experiment() {
    return experiment;
  }

  String release() {
    return release;
  }

  /** Returns the releases that made the runs, in alphabetical order. */
  public List<String> releases() {
    return rows.values().stream().map(SweepRow::release).distinct().sorted().toList();
  }

  /**
   * Returns the rows of a finished sweep for its results. If several releases made the runs, each
   * arm is divided into one arm per release, so that no mean mixes them.
   */
  public SweepRows byRelease() {
    List<String> releases = releases();
    if (releases.size() < 2) {
      return this;
    }
    Map<SweepPoint, List<SweepRow>> divided = new LinkedHashMap<>();
    for (String each : releases) {
      for (SweepPoint point : experiment.points()) {
        List<SweepRow> runs = of(point).stream().filter(row -> row.release().equals(each)).toList();
        if (!runs.isEmpty() || point.seeds() == 0) {
          String arm = point.arm() + " (" + each + ")";
          divided.put(new SweepPoint(arm, point.trial(), point.firstSeed(), runs.size()), runs);
        }
      }
    }
    return new SweepRows(
        file, experiment.withPoints(List.copyOf(divided.keySet())), release, divided, curves);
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
    if (parts.containsKey(point)) {
      return parts.get(point);
    }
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
    List<String> stored = Releases.withColumn(whole.lines().toList(), directory());
    int newColumns = newColumns(stored.get(0), experiment);
    if (newColumns < 0) {
      throw foreign(1);
    }
    List<String> lines = new ArrayList<>(List.of(header));
    for (String line : stored.subList(1, stored.size())) {
      // A version with fewer metrics has no cells for the last ones.
      lines.add(
          new StringBuilder(line)
              .insert(Math.max(0, line.lastIndexOf(',')), ",".repeat(newColumns))
              .toString());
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
    String current = String.join(END, lines) + END;
    if (!current.equals(text)) {
      replace(current);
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
