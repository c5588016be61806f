package dev.starling.data.table.survey;

import dev.starling.data.Bytes;
import dev.starling.data.DateOrder;
import dev.starling.data.TimeFeatures;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.table.block.Column;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Statistics of the cells of one column that are valid times in one {@link DateOrder}. */
public final class TimeSurvey {
  private static final double DAY_SECONDS = 86_400;
  private static final double WEEK_SECONDS = 7 * DAY_SECONDS;
  private static final double YEAR_SECONDS = 365.2425 * DAY_SECONDS;

  /** Over fewer repetitions a cycle cannot be told from the trend. */
  private static final double MIN_CYCLES = 2;

  /** More than the two hours of day that daylight saving time gives to daily data. */
  private static final int MIN_PHASES = 3;

  /** Monthly data fall on all weekdays, but say nothing about them. */
  private static final int MIN_DAYS_OF_MONTH = 8;

  private final DateOrder order;
  private final BitSet hours = new BitSet();
  private final BitSet weekdays = new BitSet();
  private final BitSet daysOfMonth = new BitSet();
  private final BitSet months = new BitSet();
  private double earliest = Double.POSITIVE_INFINITY;
  private double latest = Double.NEGATIVE_INFINITY;
  private long times;
  private String firstOther = "";
  private long firstOtherLine;

  public TimeSurvey(DateOrder order) {
    this.order = order;
  }

  /**
   * Records an entry without counting it, and returns its seconds; NaN if it is not a time.
   *
   * @param known the seconds if they do not depend on the order; otherwise NaN
   */
  double inspect(Column column, int entry, double known, ReadingVersion reading, long line) {
    double seconds = Double.isNaN(known) ? column.epochSeconds(entry, order, reading) : known;
    if (!Double.isNaN(seconds)) {
      addTime(seconds);
    } else if (firstOther.isEmpty()) {
      addOther(column.text(entry), line);
    }
    return seconds;
  }

  public void count(double seconds) {
    times += Double.isNaN(seconds) ? 0 : 1;
  }

  private void addOther(String cell, long line) {
    if (firstOther.isEmpty()) {
      firstOther = cell;
      firstOtherLine = line;
    }
  }

  private void addTime(double seconds) {
    earliest = Math.min(earliest, seconds);
    latest = Math.max(latest, seconds);
    LocalDateTime time = LocalDateTime.ofEpochSecond((long) seconds, 0, ZoneOffset.UTC);
    hours.set(time.getHour());
    weekdays.set(time.getDayOfWeek().getValue());
    daysOfMonth.set(time.getDayOfMonth());
    months.set(time.getMonthValue());
  }

  /** Returns the number of cells that are valid times. */
  public long times() {
    return times;
  }

  /** Returns the first cell that is not a valid time; "" if there is none. */
  String firstOther() {
    return firstOther;
  }

  long firstOtherLine() {
    return firstOtherLine;
  }

  /** Returns the encoding, with the harmonics of each cycle that the times cover and resolve. */
  public TimeFeatures features() {
    List<Double> periods = new ArrayList<>();
    for (Cycle cycle : cycles()) {
      for (int harmonic = 1; harmonic <= cycle.harmonics(); harmonic++) {
        periods.add(cycle.seconds() / harmonic);
      }
    }
    return new TimeFeatures(order, periods);
  }

  /** Returns the names of the features, such as "trend, day of week". */
  public String describe() {
    StringBuilder text = new StringBuilder("trend");
    cycles().forEach(cycle -> text.append(", ").append(cycle.name()));
    return text.toString();
  }

  private List<Cycle> cycles() {
    List<Cycle> cycles = new ArrayList<>();
    if (covers(DAY_SECONDS, hours)) {
      cycles.add(new Cycle("time of day", DAY_SECONDS, 2));
    }
    if (covers(WEEK_SECONDS, weekdays) && daysOfMonth.cardinality() >= MIN_DAYS_OF_MONTH) {
      // Three harmonics give a linear model one free value for each of seven days.
      cycles.add(new Cycle("day of week", WEEK_SECONDS, 3));
    }
    if (covers(YEAR_SECONDS, months)) {
      cycles.add(new Cycle("time of year", YEAR_SECONDS, 2));
    }
    return cycles;
  }

  private boolean covers(double periodSeconds, BitSet phases) {
    // Two whole years of monthly data span only 23 months.
    return latest - earliest >= 0.95 * MIN_CYCLES * periodSeconds
        && phases.cardinality() >= MIN_PHASES;
  }

  private record Cycle(String name, double seconds, int harmonics) {}

  void write(DataOutput out) throws IOException {
    for (BitSet phases : List.of(hours, weekdays, daysOfMonth, months)) {
      out.writeLong(phases.isEmpty() ? 0 : phases.toLongArray()[0]);
    }
    out.writeDouble(earliest);
    out.writeDouble(latest);
    out.writeLong(times);
    Bytes.writeText(out, firstOther);
    out.writeLong(firstOtherLine);
  }

  /** Adds the statistics of later rows, as {@link #write} has written them. */
  void merge(ByteBuffer in) {
    for (BitSet phases : List.of(hours, weekdays, daysOfMonth, months)) {
      phases.or(BitSet.valueOf(new long[] {in.getLong()}));
    }
    earliest = Math.min(earliest, in.getDouble());
    latest = Math.max(latest, in.getDouble());
    times += in.getLong();
    addOther(Bytes.readText(in), in.getLong());
  }
}
