package dev.starling.data.table.survey;

import dev.starling.data.HeapFullException;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.table.format.ColumnNames;
import dev.starling.data.table.format.TableLimits;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Limits the distinct values that are counted in a table to 70 % of the heap, about the size of the
 * old generation. Near that limit, the collector takes nearly all time. At half of it, a table is
 * therefore also refused if a low estimate of its final counts is past the limit. That estimate is
 * made once: a sorted table looks like a random one for a while when its values begin to repeat.
 * Used by one thread.
 *
 * <p>A value takes about 110 bytes plus its length. A numeric column counts up to 101 values, and a
 * text column up to 200,000.
 */
public final class CountingLimit {
  private final String file;
  private final IntUnaryOperator maxCounted;
  private final long heapBytes;
  private boolean isEstimated;

  /**
   * @param maxCounted maps a column's position to the number of values at which its counting stops
   */
  public CountingLimit(String file, IntUnaryOperator maxCounted) {
    this(file, maxCounted, Runtime.getRuntime().maxMemory());
  }

  CountingLimit(String file, IntUnaryOperator maxCounted, long heapBytes) {
    this.file = file;
    this.maxCounted = maxCounted;
    this.heapBytes = heapBytes;
  }

  /**
   * @param counted the values of each column so far
   * @param rows the rows that have been counted
   * @param expectedRows all rows; fewer than {@code rows} if unknown
   * @param excludable returns the columns whose exclusion frees much memory, the largest first
   * @throws HeapFullException if the table is past the limit
   */
  public void require(
      List<CategoryIndex> counted,
      long rows,
      long expectedRows,
      Supplier<List<String>> excludable) {
    long limit = heapBytes / 10 * 7;
    double growth = (double) Math.max(0, expectedRows - rows) / Math.max(1, rows);
    long bytes = bytes(counted, column -> 0);
    if (bytes > limit / 2 && !isEstimated) {
      isEstimated = true;
      bytes = bytes(counted, column -> column.fewestNew(growth));
    }
    if (bytes <= limit) {
      return;
    }
    double mostGrowth = expectedRows < rows ? TableSurvey.MAX_COUNTED : growth;
    // The samples and the model come after the counts are freed.
    long later =
        counted.size()
            * (Math.max(rows, expectedRows) * Float.BYTES + TableLimits.ADVISED_BYTES_PER_COLUMN);
    List<String> largest = excludable.get();
    throw HeapFullException.pastLimit(
        "%s has %,d distinct values in the first %,d rows of its %,d columns, and counting all takes more than the %s that the Java heap allows"
            .formatted(
                file,
                counted.stream().mapToLong(CategoryIndex::size).sum(),
                rows,
                counted.size(),
                HeapFullException.megabytes(limit)),
        Math.max(later, bytes(counted, column -> column.mostNew(mostGrowth))),
        largest.isEmpty()
            ? TableLimits.FEWER_COLUMNS
            : "use --without on the columns with most values: " + ColumnNames.listed(largest));
  }

  private long bytes(List<CategoryIndex> counted, ToDoubleFunction<CategoryIndex> newValues) {
    long bytes = 0;
    for (int i = 0; i < counted.size(); i++) {
      CategoryIndex column = counted.get(i);
      int room = Math.max(0, maxCounted.applyAsInt(i) - column.size());
      bytes +=
          TableLimits.BYTES_PER_COLUMN
              + column.bytes((int) Math.min(room, newValues.applyAsDouble(column)));
    }
    return bytes;
  }
}
