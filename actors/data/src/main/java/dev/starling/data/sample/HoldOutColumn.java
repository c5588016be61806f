package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DateOrder;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingVersion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * The value of {@code --holdout-by}: {@code COLUMN}, {@code time:COLUMN} or {@code group:COLUMN}.
 * Without a prefix, a column of dates or timestamps is a time, and any other column a group. {@code
 * none} asks for a random split; like the empty text, it gives no name.
 */
public record HoldOutColumn(String name, Kind kind) {

  public enum Kind {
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
    return new HoldOutColumn(text.equals("none") ? "" : text, Kind.AUTO);
  }

  /**
   * Returns the cells as times, in any unit; empty if the column holds groups.
   *
   * @throws DataException if a cell of a time column is not a time
   */
  public Optional<double[]> times(String file, List<String> cells, SourceSpec source) {
    SplitKey key = keyOf(cells, source);
    if (!key.isTime()) {
      return Optional.empty();
    }
    double[] times = keys(key, cells, 0, source).toArray();
    for (int row = 0; row < times.length; row++) {
      if (Double.isNaN(times[row])) {
        throw invalid(key, file, cells.get(row));
      }
    }
    return Optional.of(times);
  }

  /**
   * Returns where to cut a sharded table, given this column's cells in a sample of its rows.
   * Invalid cells are left to the survey, because they may belong to rows of totals.
   */
  public SplitPoints points(List<String> cells, StratifiedHoldOut sets, SourceSpec source) {
    SplitKey key = keyOf(cells, source);
    double[] valid = keys(key, cells, sets.seed(), source).filter(Double::isFinite).toArray();
    if (valid.length == 0 && !cells.isEmpty()) {
      throw invalid(key, sets.name(), cells.get(0));
    }
    return SplitPoints.ofSample(key, valid, sets, name);
  }

  private static DoubleStream keys(SplitKey key, List<String> cells, long seed, SourceSpec source) {
    ReadingVersion reading = ReadingVersion.of(source);
    return cells.stream().mapToDouble(cell -> key.of(cell, seed, reading));
  }

  /** Returns the error for a cell that has no key. */
  public DataException invalid(SplitKey key, String file, String cell) {
    String needed =
        switch (key) {
          case GROUP -> "a value";
          case NUMBER -> "a date or a number";
          default -> "a date";
        };
    return new DataException(
        "%s: column '%s' contains '%s', but --holdout-by needs %s in every row"
            .formatted(file, name, cell, needed));
  }

  /** Takes dates in the order that fits most; reading the column as a feature rejects a tie. */
  private SplitKey keyOf(List<String> cells, SourceSpec source) {
    if (kind == Kind.GROUP) {
      return SplitKey.GROUP;
    }
    DateOrder order = DateOrder.parse(source.option("dates", "auto"));
    long dayFirst =
        order == DateOrder.MONTH_FIRST ? 0 : countValid(SplitKey.DAY_FIRST_DATE, cells, source);
    long monthFirst =
        order == DateOrder.DAY_FIRST || dayFirst == cells.size()
            ? 0
            : countValid(SplitKey.MONTH_FIRST_DATE, cells, source);
    if (2 * Math.max(dayFirst, monthFirst) > cells.size()) {
      return monthFirst > dayFirst ? SplitKey.MONTH_FIRST_DATE : SplitKey.DAY_FIRST_DATE;
    }
    return kind == Kind.TIME ? SplitKey.NUMBER : SplitKey.GROUP;
  }

  private static long countValid(SplitKey key, List<String> cells, SourceSpec source) {
    return keys(key, cells, 0, source).filter(Double::isFinite).count();
  }

  /** Returns the note that tells the user how the rows were split. */
  public String note(boolean isTime, boolean isExcluded) {
    return isTime
        ? "the latest rows by column '%s' are held out".formatted(name)
        : "rows with the same value in column '%s' are held out together%s"
            .formatted(name, isExcluded ? "; the column is not a feature" : "");
  }
}
