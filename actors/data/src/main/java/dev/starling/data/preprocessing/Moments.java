package dev.starling.data.preprocessing;

import dev.starling.data.Scale;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Online mean and standard deviation (Welford, "Note on a method for calculating corrected sums of
 * squares and products", 1962). NaN is ignored.
 */
public final class Moments {
  /** So many columns keep a core busy in {@link #add(List, SampleBlock.Values[], int[])}. */
  public static final int INTERLEAVED = 4;

  /** A deviation below this fraction of the mean's magnitude is rounding noise. */
  private static final double ROUNDING = 1e-13;

  private long count;
  private double mean;
  private double squares;

  public Moments() {}

  /**
   * @param squaredDeviations the sum of (x − mean)²
   */
  public Moments(long count, double mean, double squaredDeviations) {
    this.count = count;
    this.mean = mean;
    squares = squaredDeviations;
  }

  /**
   * Adds all values of {@code other} (Chan, Golub and LeVeque, "Updating formulae and a pairwise
   * algorithm for computing sample variances", 1979).
   */
  public void add(Moments other) {
    if (other.count == 0) {
      return;
    }
    double share = (double) other.count / (count + other.count);
    double difference = other.mean - mean;
    squares += other.squares + difference * (count * share) * difference;
    mean += difference * share;
    count += other.count;
  }

  public void add(double value) {
    if (Double.isNaN(value)) {
      return;
    }
    count++;
    double before = value - mean;
    mean += before / count;
    squares += before * (value - mean);
  }

  /**
   * Adds a column. Works on a copy, since another thread's moments may share this object's cache
   * line.
   */
  public void add(SampleBlock.Values values) {
    Moments local = new Moments(count, mean, squares);
    for (char code : values.codes()) {
      local.add(values.entries()[code]);
    }
    set(local);
  }

  /**
   * Adds some rows of up to {@link #INTERLEAVED} columns. Each value waits for the division of the
   * one before, so the columns take turns. That keeps the rounding, on which stored fingerprints
   * depend.
   */
  public static void add(List<Moments> moments, SampleBlock.Values[] columns, int[] rows) {
    // Local variables stay in registers. A group that is not full repeats its last column.
    int[] at = new int[INTERLEAVED];
    Arrays.setAll(at, i -> Math.min(i, columns.length - 1));
    Moments a = new Moments().set(moments.get(at[0]));
    Moments b = new Moments().set(moments.get(at[1]));
    Moments c = new Moments().set(moments.get(at[2]));
    Moments d = new Moments().set(moments.get(at[3]));
    for (int row : rows) {
      a.add(columns[at[0]].get(row));
      b.add(columns[at[1]].get(row));
      c.add(columns[at[2]].get(row));
      d.add(columns[at[3]].get(row));
    }
    moments.get(at[0]).set(a);
    moments.get(at[1]).set(b);
    moments.get(at[2]).set(c);
    moments.get(at[3]).set(d);
  }

  private Moments set(Moments other) {
    count = other.count;
    mean = other.mean;
    squares = other.squares;
    return this;
  }

  public long count() {
    return count;
  }

  public double mean() {
    return mean;
  }

  /** Returns the sum of (x − mean)². */
  public double squaredDeviations() {
    return squares;
  }

  /** Returns the scale that standardizes the values; its deviation is 0 if they are constant. */
  public Scale scale() {
    double deviation = count == 0 ? 0 : Math.sqrt(squares / count);
    return new Scale(mean, deviation <= ROUNDING * Math.abs(mean) ? 0 : deviation);
  }

  public void write(DataOutput out) throws IOException {
    out.writeLong(count);
    out.writeDouble(mean);
    out.writeDouble(squares);
  }

  /** Adds the statistics of later rows, as {@link #write} has written them. */
  public void merge(ByteBuffer in) {
    add(new Moments(in.getLong(), in.getDouble(), in.getDouble()));
  }
}
