package dev.starling.data;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The columns of a LIBSVM file: numeric, named by their indices, and not centred. Creates each
 * {@link FeatureColumn} on demand, because such files may have millions of features. Immutable.
 */
public final class NumberedColumns extends AbstractList<FeatureColumn> implements RandomAccess {
  private final int first;
  private final int count;

  /** Null if no column is scaled. */
  private final double[] divisors;

  private NumberedColumns(int first, int count, double[] divisors) {
    this.first = first;
    this.count = count;
    this.divisors = divisors;
  }

  /**
   * Returns unscaled columns.
   *
   * @param first the index that names the first column
   */
  public static NumberedColumns of(int first, int count) {
    return new NumberedColumns(first, count, null);
  }

  /**
   * Returns these columns with each value divided by its column's divisor, and takes ownership of
   * the array.
   */
  public NumberedColumns dividedBy(double[] newDivisors) {
    if (newDivisors.length != count) {
      throw new IllegalArgumentException(count + " columns, but " + newDivisors.length + " scales");
    }
    return new NumberedColumns(first, count, newDivisors);
  }

  /** Returns the index that names the first column. */
  public int first() {
    return first;
  }

  /** Returns the divisor of a column, counted from 0. */
  public double divisor(int column) {
    Objects.checkIndex(column, count);
    return divisors == null ? 1 : divisors[column];
  }

  List<Scale> scales() {
    return new AbstractList<>() {
      @Override
      public Scale get(int column) {
        return scale(column);
      }

      @Override
      public int size() {
        return count;
      }
    };
  }

  private Scale scale(int column) {
    double divisor = divisor(column);
    return divisor == 1 ? Scale.NONE : new Scale(0, divisor);
  }

  @Override
  public FeatureColumn get(int column) {
    return FeatureColumn.ofNumbers(Integer.toString(first + column), 0, scale(column));
  }

  @Override
  public int size() {
    return count;
  }
}
