package dev.starling.data.table.survey;

import dev.starling.data.DataException;
import dev.starling.data.DateOrder;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.table.block.Column;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Decides whether a column holds dates or timestamps, and in which {@link DateOrder}. */
public final class TimeColumnGuess {
  /** A column is given up once this many cells, and most of its cells, are not times. */
  private static final int MAX_OTHERS = 100;

  /** In a column of times, at most one cell in this many may be something else. */
  private static final int CELLS_PER_STRAY = 5;

  private final TimeSurvey unambiguous = new TimeSurvey(DateOrder.AUTO);
  private final TimeSurvey dayFirst = new TimeSurvey(DateOrder.DAY_FIRST);
  private final TimeSurvey monthFirst = new TimeSurvey(DateOrder.MONTH_FIRST);
  private final ReadingVersion reading;
  private long cells;
  private boolean isGivenUp;

  TimeColumnGuess(ReadingVersion reading) {
    this.reading = reading;
    isGivenUp = !reading.has(ReadingRule.DATES);
  }

  /**
   * Adds a cell that is not missing, unless the column {@link #isGivenUp}.
   *
   * @param parsed keeps the seconds of each entry in the three orders, for its repetitions
   */
  public void add(Column column, int entry, double[][] parsed, long line) {
    if (parsed[entry] == null) {
      double seconds = unambiguous.inspect(column, entry, Double.NaN, reading, line);
      parsed[entry] =
          new double[] {
            seconds,
            dayFirst.inspect(column, entry, seconds, reading, line),
            monthFirst.inspect(column, entry, seconds, reading, line)
          };
    }
    cells++;
    unambiguous.count(parsed[entry][0]);
    dayFirst.count(parsed[entry][1]);
    monthFirst.count(parsed[entry][2]);
    long times = Math.max(dayFirst.times(), monthFirst.times());
    isGivenUp = cells - times > Math.max(MAX_OTHERS, times);
  }

  public boolean isGivenUp() {
    return isGivenUp;
  }

  /**
   * Returns the survey in the order that fits, or empty if the column does not hold times.
   *
   * @param wanted the order that the user gave
   * @param column the column's description in messages
   * @throws DataException if a few cells are not times, or both orders fit
   */
  public Optional<TimeSurvey> result(DateOrder wanted, String file, String column) {
    TimeSurvey best = dayFirst.times() >= monthFirst.times() ? dayFirst : monthFirst;
    if (isGivenUp || cells == 0 || CELLS_PER_STRAY * (cells - best.times()) > cells) {
      return Optional.empty();
    }
    TimeSurvey chosen =
        switch (wanted) {
          case DAY_FIRST -> dayFirst;
          case MONTH_FIRST -> monthFirst;
          case AUTO -> unambiguous.times() == best.times() ? unambiguous : best;
        };
    if (chosen.times() < cells) {
      throw new DataException(
          ("%s: row %d, %s contains '%s' where nearly all others are dates; correct it, leave it"
                  + " empty, or name the column in --without or --categorical")
              .formatted(file, chosen.firstOtherLine(), column, chosen.firstOther()));
    }
    if (wanted == DateOrder.AUTO && chosen == dayFirst && monthFirst.times() == cells) {
      throw new DataException(
          ("%s: %s holds dates such as '%s', in which the day or the month may come first; add"
                  + " ?dates=day-first or ?dates=month-first to the file name")
              .formatted(file, column, unambiguous.firstOther()));
    }
    return Optional.of(chosen);
  }

  void write(DataOutput out) throws IOException {
    out.writeLong(cells);
    out.writeBoolean(isGivenUp);
    unambiguous.write(out);
    dayFirst.write(out);
    monthFirst.write(out);
  }

  /** Adds the statistics of later rows, as {@link #write} has written them. */
  void merge(ByteBuffer in) {
    cells += in.getLong();
    isGivenUp |= in.get() != 0;
    unambiguous.merge(in);
    dayFirst.merge(in);
    monthFirst.merge(in);
  }
}
