package dev.starling.sim.sweep;

import dev.starling.config.RunConfigException;
import dev.starling.sim.experiment.CsvLog;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.TrialHost;
import dev.starling.sim.experiment.TrialResult;
import dev.starling.stored.Releases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resumable result log of a sweep, {@code rows.csv}. A row is appended when its run finishes,
 * so a killed sweep loses only the runs in progress. At the end the rows are sorted into plan
 * order, so that the file does not depend on interruptions. Not thread-safe.
 */
public final class SweepRows {
  public static final String FILE = "rows.csv";

  private static final String FOREIGN =
      "belongs to another experiment, or to other settings, data or code of this one";

  private final CsvLog log;
  private final Experiment experiment;
  private final String release;
  private final Map<List<String>, SweepRow> rows = new LinkedHashMap<>();
  private final CurveRows curves;

  private SweepRows(Path directory, Experiment experiment, String release) {
    log = logOf(directory, experiment);
    this.experiment = experiment;
    this.release = release;
    curves = new CurveRows(directory(), experiment);
  }

  private static CsvLog logOf(Path directory, Experiment experiment) {
    return new CsvLog(
        directory.resolve(FILE),
        List.copyOf(SweepRow.columns(experiment).keySet()),
        "; choose another directory with --out, or remove this one");
  }

  /**
   * Opens or creates {@code rows.csv} in {@code directory}.
   *
   * @param release the version of Starling that makes the remaining runs
   * @throws RunConfigException if the stored rows belong to another experiment
   */
  public static SweepRows open(Path directory, Experiment experiment, String release) {
    SweepRows rows = new SweepRows(directory, experiment, release);
    rows.read();
    rows.curves.resume(rows.rows.keySet());
    return rows;
  }

  /**
   * Returns whether {@code directory} holds rows whose columns {@code experiment} cannot continue.
   */
  public static boolean hasOtherColumns(Path directory, Experiment experiment) {
    return currentLines(logOf(directory, experiment)).isEmpty();
  }

  /** Returns the stored lines with today's columns; empty if they have others. */
  private static Optional<List<String>> currentLines(CsvLog log) {
    return log.inCurrentColumns(
        Releases.withColumn(log.lines(), log.file().toAbsolutePath().getParent()),
        log.header().indexOf("theory_kind") + 1);
  }

  private void read() {
    List<String> lines =
        currentLines(log)
            .orElseThrow(
                () -> new RunConfigException(log.file() + ":1: " + FOREIGN + log.remedy()));
    Set<List<String>> planned =
        experiment.points().stream().flatMap(this::identities).collect(Collectors.toSet());
    log.forEachRow(
        lines,
        cells -> {
          SweepRow row = SweepRow.parse(experiment, cells);
          if (!planned.contains(row.identity())) {
            throw new IllegalArgumentException(FOREIGN);
          }
          rows.put(row.identity(), row);
        });
    log.replace(rows.values().stream().map(row -> row.cells(experiment)).toList());
  }

  Path directory() {
    return log.file().toAbsolutePath().getParent();
  }

  String release() {
    return release;
  }

  /** Returns whether the directory holds a finished run or a result of tuning. */
  boolean hasResults() {
    return !rows.isEmpty() || Files.exists(directory().resolve(TrialHost.TUNING_FILE));
  }

  /** Returns whether a run has finished; one that missed its rates is due again. */
  boolean has(SweepPoint point, long seed) {
    SweepRow row = rows.get(SweepRow.identity(experiment, point, seed));
    return row != null && !row.result().hasMissedRates(experiment.engine());
  }

  void append(SweepPoint point, long seed, TrialResult result) {
    SweepRow row = new SweepRow(SweepRow.identity(experiment, point, seed), result, release);
    rows.put(row.identity(), row);
    curves.append(row.identity(), result.curve());
    log.append(List.of(row.cells(experiment)));
  }

  /**
   * Rewrites the files of a finished sweep in plan order, and returns its runs. If several releases
   * made them, each arm is divided into one arm per release, so that no mean mixes releases.
   */
  public FinishedSweep finish() {
    List<List<String>> planned = experiment.points().stream().flatMap(this::identities).toList();
    log.replace(planned.stream().map(identity -> rows.get(identity).cells(experiment)).toList());
    curves.sort(planned.stream().distinct().toList());
    List<String> releases =
        rows.values().stream().map(SweepRow::release).distinct().sorted().toList();
    Map<SweepPoint, List<TrialResult>> runs = new LinkedHashMap<>();
    if (releases.stream().allMatch(release::equals)) {
      experiment.points().forEach(point -> runs.put(point, results(point, releases)));
      return new FinishedSweep(experiment, runs, releases);
    }
    for (String each : releases) {
      for (SweepPoint point : experiment.points()) {
        List<TrialResult> results = results(point, List.of(each));
        if (!results.isEmpty() || point.seeds() == 0) {
          String arm = point.arm() + (releases.size() > 1 ? " (" + each + ")" : "");
          runs.put(
              new SweepPoint(
                  arm,
                  point.trial(),
                  point.firstSeed(),
                  results.size(),
                  point.references(),
                  !each.equals(release)),
              results);
        }
      }
    }
    return new FinishedSweep(experiment.withPoints(List.copyOf(runs.keySet())), runs, releases);
  }

  private List<TrialResult> results(SweepPoint point, List<String> releases) {
    return identities(point)
        .map(rows::get)
        .filter(row -> releases.contains(row.release()))
        .map(row -> row.result().withCurve(curves.of(row.identity())))
        .toList();
  }

  private Stream<List<String>> identities(SweepPoint point) {
    return point.seedValues().mapToObj(seed -> SweepRow.identity(experiment, point, seed));
  }
}
