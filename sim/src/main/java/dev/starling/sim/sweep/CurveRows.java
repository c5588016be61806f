package dev.starling.sim.sweep;

import dev.starling.config.RunConfigException;
import dev.starling.data.text.CommaLine;
import dev.starling.data.text.CsvText;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.LearningCurve;
import dev.starling.sim.experiment.LearningCurve.Axis;
import dev.starling.sim.experiment.LearningCurve.Sample;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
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

  private final Path file;
  private final Experiment experiment;

  /** By the run's identity as it is written. */
  private final Map<List<String>, List<Sample>> curves = new LinkedHashMap<>();

  CurveRows(Path directory, Experiment experiment) {
    file = directory.resolve(FILE);
    this.experiment = experiment;
  }

  /**
   * Loads the curves of the finished runs, and drops all other lines from the file.
   *
   * @param finished the identities of those runs
   * @throws RunConfigException if a line cannot be read
   */
  void resume(Collection<List<String>> finished) throws IOException {
    if (!Files.exists(file)) {
      return;
    }
    Set<List<String>> kept = finished.stream().map(CurveRows::asText).collect(Collectors.toSet());
    // A kill may have cut the last line within a character, which readString would refuse.
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    List<String> lines = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    for (int i = 1; i < lines.size() && !kept.isEmpty(); i++) {
      try {
        load(CommaLine.cells(lines.get(i)), kept);
      } catch (IllegalArgumentException e) {
        throw new RunConfigException(
            "%s:%d: the row cannot be read: %s; remove the file to go on without its curves"
                .formatted(file, i + 1, e.getMessage()),
            e);
      }
    }
    rewrite(List.copyOf(curves.keySet()));
  }

  private void load(List<String> cells, Set<List<String>> kept) {
    if (cells.size() != header().size()) {
      throw new IllegalArgumentException("has " + cells.size() + " cells, not " + header().size());
    }
    List<String> run = List.copyOf(cells.subList(0, experiment.keys().size() + 2));
    if (kept.contains(run)) {
      List<Double> numbers = cells.stream().skip(run.size()).map(SweepRow::number).toList();
      List<Double> scores = numbers.subList(Axis.values().length, numbers.size());
      curves
          .computeIfAbsent(run, any -> new ArrayList<>())
          .add(new Sample(numbers.get(0), numbers.get(1), numbers.get(2), scores));
    }
  }

  void append(List<String> identity, LearningCurve curve) throws IOException {
    if (curve.isEmpty()) {
      return;
    }
    List<String> run = asText(identity);
    curves.put(run, curve.samples());
    Files.writeString(
        file,
        (Files.exists(file) ? "" : CommaLine.of(header()) + "\n") + lines(run),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** Returns the curve of a run, which is empty if the run recorded none. */
  LearningCurve of(List<String> identity) {
    return new LearningCurve(curves.getOrDefault(asText(identity), List.of()));
  }

  /** Rewrites the file with the runs in the given order. */
  void sort(List<List<String>> identities) throws IOException {
    rewrite(identities.stream().map(CurveRows::asText).filter(curves::containsKey).toList());
  }

  private void rewrite(List<List<String>> runs) throws IOException {
    if (runs.isEmpty()) {
      Files.deleteIfExists(file);
      return;
    }
    StringBuilder text = new StringBuilder(CommaLine.of(header())).append('\n');
    runs.forEach(run -> text.append(lines(run)));
    SweepRows.replace(file, text.toString());
  }

  private String lines(List<String> run) {
    StringBuilder text = new StringBuilder();
    String start = CommaLine.of(run);
    for (Sample sample : curves.get(run)) {
      text.append(start);
      Stream.concat(Stream.of(Axis.values()).map(sample::on), sample.scores().stream())
          .forEach(number -> text.append(',').append(SweepRow.cell(number)));
      text.append('\n');
    }
    return text.toString();
  }

  private List<String> header() {
    List<String> cells = new ArrayList<>(List.of("arm"));
    experiment.keys().forEach(key -> cells.add(key.column()));
    cells.add("seed");
    Stream.of(Axis.values()).forEach(axis -> cells.add(axis.key()));
    LearningCurve.METRICS.forEach(metric -> cells.add(metric.column()));
    return cells;
  }

  /** Keeps a spreadsheet from taking a label or a setting for a formula. */
  static List<String> asText(List<String> cells) {
    return cells.stream().map(CsvText::withoutFormula).toList();
  }
}
