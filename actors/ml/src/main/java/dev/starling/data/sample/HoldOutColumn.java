package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DateOrder;
import dev.starling.data.ReadingVersion;
import dev.starling.data.SourceSpec;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TimeText;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The value of {@code --holdout-by}: {@code COLUMN}, {@code time:COLUMN} or {@code group:COLUMN}.
 * Without a prefix, a column of dates or timestamps is a time, and any other column a group.
 */
public record HoldOutColumn(String name, Kind kind) {

  enum Kind {
    AUTO,
    TIME,
    GROUP
  }

  public static HoldOutColumn parse(String text) {
    for (Kind kind : List.of(Kind.TIME, Kind.GROUP)) {
      String prefix = kind.name().toLowerCase(Locale.ROOT) + ":";
      if (text.startsWith(prefix)) {
        return new HoldOutColumn(text.substring(prefix.length()), kind);
      }
    }
    return new HoldOutColumn(text, Kind.AUTO);
  }

  /**
   * Returns the cells as times, in any unit; empty if the column holds groups.
   *
   * @throws DataException if a cell of a time column is not a time
   */
  public Optional<double[]> times(String file, List<String> cells, SourceSpec source) {
    if (kind == Kind.GROUP) {
      return Optional.empty();
    }
    double[] dates = dates(cells, source);
    boolean areDates = Arrays.stream(dates).filter(Double::isNaN).count() * 2 < dates.length;
    if (kind == Kind.AUTO && !areDates) {
      return Optional.empty();
    }
    NumberText numbers = new NumberText(false);
    double[] times = areDates ? dates : cells.stream().mapToDouble(numbers::of).toArray();
    for (int row = 0; row < times.length; row++) {
      if (Double.isNaN(times[row])) {
        throw new DataException(
            "%s: column '%s' contains '%s', but --holdout-by needs %s in every row"
                .formatted(file, name, cells.get(row), areDates ? "a date" : "a date or a number"));
      }
    }
    return Optional.of(times);
  }

  /**
   * Parses the cells in the order that fits most; reading the column as a feature rejects a tie.
   */
  private static double[] dates(List<String> cells, SourceSpec source) {
    DateOrder order = DateOrder.parse(source.options().getOrDefault("dates", "auto"));
    ReadingVersion reading = ReadingVersion.of(source);
    return (order == DateOrder.AUTO
            ? Stream.of(DateOrder.DAY_FIRST, DateOrder.MONTH_FIRST)
            : Stream.of(order))
        .map(
            each ->
                cells.stream()
                    .mapToDouble(cell -> TimeText.epochSeconds(cell, each, reading))
                    .toArray())
        .min(Comparator.comparingLong(times -> Arrays.stream(times).filter(Double::isNaN).count()))
        .orElseThrow();
  }
}
