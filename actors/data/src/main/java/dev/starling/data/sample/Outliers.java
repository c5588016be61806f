package dev.starling.data.sample;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The few rows of a set whose value in one column can decide a mean loss, as a mistyped one does.
 * Such values lie outside the range of the reference rows by more than its width, are in at most 1
 * % of the rows or in one, and hold a large share of the column's sum of squares. The tail of a
 * heavy-tailed column is no outlier, because the reference rows have it too. The rule looks at no
 * model: a cap on a row's loss would also hide the rare events that a model must learn.
 *
 * @param column a phrase such as "the target 'price'"
 * @param extreme the farthest value as text, in the column's unit
 */
public record Outliers(String column, String extreme, BitSet rows) {
  /** The share of the sum of squares from which outliers distort a held-out loss. */
  public static final double OF_HELD_OUT = 0.05;

  /** The threshold for training rows, where the largest of many is expected to stand out more. */
  public static final double OF_TRAINING = 0.5;

  private static final int MIN_REFERENCE_ROWS = 50;
  private static final int ROWS_PER_OUTLIER = 100;

  /** The range of the targets leaves out so many at each end, which may be outliers themselves. */
  private static final int MAX_TRIMMED = 5;

  private static final int ROWS_PER_TRIMMED = 1_000;

  /** A scaled feature or a weight up to this size cannot make a loss explode. */
  private static final double HARMLESS = 10;

  private static final MathContext SHOWN_DIGITS = new MathContext(5);

  private record Range(double low, double high) {
    static Range of(int size, IntToDoubleFunction values, int trimmed) {
      IntToDoubleFunction negated = row -> -values.applyAsDouble(row);
      return new Range(
          NearDuplicates.smallest(size, values, trimmed + 1)[trimmed],
          -NearDuplicates.smallest(size, negated, trimmed + 1)[trimmed]);
    }

    /** Fetches each value once, since those of a column lie far apart in memory. */
    static Range of(int size, IntToDoubleFunction values) {
      double low = Double.POSITIVE_INFINITY;
      double high = Double.NEGATIVE_INFINITY;
      for (int row = 0; row < size; row++) {
        double value = values.applyAsDouble(row);
        low = value < low ? value : low;
        high = value > high ? value : high;
      }
      return new Range(low, high);
    }

    boolean isFarFrom(double value) {
      return high > low && (value > 2 * high - low || value < 2 * low - high);
    }
  }

  /**
   * Returns the outliers in a regression target.
   *
   * @param reference may be {@code set} itself
   * @param minShare {@link #OF_HELD_OUT} or {@link #OF_TRAINING}
   */
  public static Optional<Outliers> ofTarget(
      DataSet set, DataSet reference, DataSchema schema, double minShare) {
    if (set.classes() > 0 || reference.size() < MIN_REFERENCE_ROWS) {
      return Optional.empty();
    }
    int trimmed = Math.min(MAX_TRIMMED, 1 + reference.size() / ROWS_PER_TRIMMED);
    String name = schema.target().name();
    return find(
        name.isEmpty() ? "the target" : "the target '" + name + "'",
        schema.target().scale(),
        set.size(),
        set::target,
        0,
        () -> Range.of(reference.size(), reference::target, trimmed),
        minShare);
  }

  /** Returns the outliers in the sample weights of a held-out set. */
  public static Optional<Outliers> ofWeights(DataSet set, DataSet reference) {
    return set.weights() == null || reference.size() < MIN_REFERENCE_ROWS
        ? Optional.empty()
        : find(
            "the sample weight over its mean",
            Scale.NONE,
            set.size(),
            set::weight,
            HARMLESS,
            () -> Range.of(reference.size(), reference::weight),
            OF_HELD_OUT);
  }

  /** Returns the outliers in each numeric column of a dense held-out set. */
  public static List<Outliers> ofFeatures(DataSet set, DataSet reference, DataSchema schema) {
    List<Outliers> found = new ArrayList<>();
    if (set.isSparse() || reference.isSparse() || reference.size() < MIN_REFERENCE_ROWS) {
      return found;
    }
    boolean[] isLarge = new boolean[set.layout().values()];
    for (int row = 0; row < set.size(); row++) {
      markLarge(set.storedRows(), row * isLarge.length, isLarge);
    }
    int next = 0;
    for (FeatureColumn column : schema.columns()) {
      int feature = next;
      next += column.features();
      if (!column.isCategorical() && !column.isTime() && isLarge[set.layout().valueOf(feature)]) {
        find(
                "column '" + column.name() + "'",
                column.scales().get(0),
                set.size(),
                set.storedValues(feature),
                HARMLESS,
                () -> Range.of(reference.size(), reference.storedValues(feature)),
                OF_HELD_OUT)
            .ifPresent(found::add);
      }
    }
    return found;
  }

  /** Clears most columns in one pass along the rows, which is the order of the memory. */
  private static void markLarge(float[] stored, int from, boolean[] isLarge) {
    for (int value = 0; value < isLarge.length; value++) {
      if (Math.abs(stored[from + value]) > HARMLESS) {
        isLarge[value] = true;
      }
    }
  }

  private static Optional<Outliers> find(
      String column,
      Scale scale,
      int size,
      IntToDoubleFunction values,
      double harmless,
      Supplier<Range> ofReference,
      double minShare) {
    BitSet rows = new BitSet();
    Range range = null;
    for (int row = 0; row < size; row++) {
      double value = values.applyAsDouble(row);
      if (Math.abs(value) > harmless) {
        range = range == null ? ofReference.get() : range;
        rows.set(row, range.isFarFrom(value));
      }
    }
    int count = rows.cardinality();
    if (count == 0 || count == size || count > Math.max(1, size / ROWS_PER_OUTLIER)) {
      return Optional.empty();
    }
    double mean =
        IntStream.range(0, size).filter(row -> !rows.get(row)).mapToDouble(values).sum()
            / (size - count);
    IntToDoubleFunction square =
        row -> (values.applyAsDouble(row) - mean) * (values.applyAsDouble(row) - mean);
    if (rows.stream().mapToDouble(square).sum()
        < minShare * IntStream.range(0, size).mapToDouble(square).sum()) {
      return Optional.empty();
    }
    int farthest =
        rows.stream()
            .reduce((a, b) -> square.applyAsDouble(b) > square.applyAsDouble(a) ? b : a)
            .orElseThrow();
    return Optional.of(
        new Outliers(column, text(scale.undo(values.applyAsDouble(farthest))), rows));
  }

  private static String text(double value) {
    return Double.isFinite(value)
        ? new BigDecimal(value, SHOWN_DIGITS).stripTrailingZeros().toPlainString()
        : Double.toString(value);
  }

  /** Returns a phrase such as "an outlier in column 'age' (999)". */
  public String describe() {
    return rows.cardinality() == 1
        ? "an outlier in %s (%s)".formatted(column, extreme)
        : "%,d outliers in %s (such as %s)".formatted(rows.cardinality(), column, extreme);
  }
}
