package dev.starling.sim.sweep;

import dev.starling.config.RunConfigException;
import dev.starling.data.text.CsvText;
import dev.starling.sim.experiment.CsvLog;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.experiment.TrialCurve;
import dev.starling.sim.experiment.TrialCurve.Axis;
import dev.starling.sim.experiment.TrialCurve.Sample;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resumable log of a sweep's learning curves, with one line per run and evaluation. A curve is
 * appended before the run's row in {@link SweepRows}, so it is complete if that row exists. The
 * file exists only if some run has a curve. Not thread-safe.
 */
final class CurveRows {
  static final String FILE = "curve-rows.csv";

  private final CsvLog log;
  private final int identityCells;
  private final List<SweptFigure> metrics;

  /** By the run's identity as it is written. */
  private final Map<List<String>, List<Sample>> curves = new HashMap<>();

  CurveRows(Path directory, Experiment experiment) {
    List<String> header = new ArrayList<>(ResultColumn.ofPoint(experiment));
    header.add("seed");
    identityCells = header.size();
    Stream.of(Axis.values()).forEach(axis -> header.add(axis.key()));
    metrics = experiment.engine().curves();
    metrics.forEach(metric -> header.add(metric.column()));
    log =
        new CsvLog(
            directory.resolve(FILE), header, "; remove the file to go on without its curves");
  }

  /**
   * Loads the curves of the finished runs, and drops all other lines from the file.
   *
   * @param finished the identities of those runs
   * @throws RunConfigException if a line cannot be read
   */
  void resume(Collection<List<String>> finished) {
    Set<List<String>> kept = finished.stream().map(CurveRows::asText).collect(Collectors.toSet());
    if (!kept.isEmpty()) {
      List<String> lines = log.lines();
      log.forEachRow(
          log.inCurrentColumns(lines, identityCells).orElse(lines), cells -> load(cells, kept));
    }
    sort(List.copyOf(finished));
  }

  private void load(List<String> cells, Set<List<String>> kept) {
    List<String> run = List.copyOf(cells.subList(0, identityCells));
    if (kept.contains(run)) {
      List<Double> numbers = cells.stream().skip(run.size()).map(SweepRow::number).toList();
      Map<String, Double> scores = new HashMap<>();
      for (int i = 0; i < metrics.size(); i++) {
        scores.put(metrics.get(i).key(), numbers.get(Axis.values().length + i));
      }
      curves
          .computeIfAbsent(run, any -> new ArrayList<>())
          .add(new Sample(numbers.get(0), numbers.get(1), numbers.get(2), scores));
    }
  }

  void append(List<String> identity, TrialCurve curve) {
    if (!curve.isEmpty()) {
      curves.put(asText(identity), curve.samples());
      log.append(rows(identity).toList());
    }
  }

  /** Returns the curve of a run, which is empty if the run recorded none. */
  TrialCurve of(List<String> identity) {
    return new TrialCurve(curves.getOrDefault(asText(identity), List.of()));
  }

  /** Rewrites the file with the runs in the given order. */
  void sort(List<List<String>> identities) {
    log.replaceOrRemove(identities.stream().flatMap(this::rows).toList());
  }

  private Stream<List<String>> rows(List<String> identity) {
    return of(identity).samples().stream()
        .map(sample ->
            Stream.concat(
                Stream.of(Axis.values()).map(sample::on), metrics.stream().map(sample::score)))
        .map(numbers ->
            Stream.concat(asText(identity).stream(), numbers.map(SweepRow::cell)).toList());
  }

  /** Keeps a spreadsheet from taking a label or a setting for a formula. */
  static List<String> asText(List<String> cells) {
    return cells.stream().map(CsvText::withoutFormula).toList();
  }
}
