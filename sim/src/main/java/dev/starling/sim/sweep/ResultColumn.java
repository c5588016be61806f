package dev.starling.sim.sweep;

import dev.starling.sim.experiment.CsvLog;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepKey;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * A column of a result file, with its line in {@code columns.csv}.
 *
 * @param <T> what one row of the file describes
 */
record ResultColumn<T>(String name, String meaning, Function<T, String> cell) {

  static <T> ResultColumn<T> ofNumber(String name, String meaning, ToDoubleFunction<T> number) {
    return new ResultColumn<>(name, meaning, row -> SweepRow.cell(number.applyAsDouble(row)));
  }

  /** Returns the names of the columns with which every file identifies a point. */
  static List<String> ofPoint(Experiment experiment) {
    return Stream.concat(Stream.of("arm"), experiment.keys().stream().map(SweepKey::column))
        .toList();
  }

  /**
   * Formats a file.
   *
   * @param point gives a row's cells for the columns {@link #ofPoint}, which come first
   */
  static <T> String csv(
      Experiment experiment,
      Function<T, List<String>> point,
      List<ResultColumn<T>> columns,
      List<T> rows) {
    Stream<Stream<String>> header =
        Stream.of(
            Stream.concat(ofPoint(experiment).stream(), columns.stream().map(ResultColumn::name)));
    Stream<Stream<String>> body =
        rows.stream()
            .map(row ->
                Stream.concat(
                    point.apply(row).stream(), columns.stream().map(each -> each.cell.apply(row))));
    return CsvLog.text(Stream.concat(header, body).map(Stream::toList).toList());
  }

  /** Returns the lines of {@code columns.csv} for a file. */
  static <T> String dictionary(String file, List<ResultColumn<T>> columns) {
    return CsvLog.text(
        columns.stream().map(each -> List.of(file, each.name, each.meaning)).toList());
  }
}
