package dev.starling.data.table.format;

import dev.starling.data.HeapFullException;

/** Refuses a table that cannot fit the Java heap, before the memory is allocated. Stateless. */
public final class TableLimits {
  /** Heap for one column's statistics, name and encoder, without its distinct values. */
  public static final long BYTES_PER_COLUMN = 1_400;

  /** Heap to suggest for one column: enough for its embedding and for its part of model.onnx. */
  public static final long ADVISED_BYTES_PER_COLUMN = 32_000;

  /** Heap for one numbered feature: its scale, and its share of the saved and exported model. */
  private static final long BYTES_PER_FEATURE = 120;

  public static final String FEWER_COLUMNS = "write the table with fewer columns";

  private static final long MAX_HEAP_BYTES = Runtime.getRuntime().maxMemory();

  private TableLimits() {}

  static void requireColumns(String file, long line, int columns) {
    requireColumns(file, line, columns, BYTES_PER_COLUMN);
  }

  /** Checks the columns found so far in a JSON object, whose nested keys may be long. */
  static void requireKeys(String file, long line, int keys, int keyChars) {
    requireColumns(file, line, keys, BYTES_PER_COLUMN + keyChars);
  }

  private static void requireColumns(String file, long line, int columns, long bytesEach) {
    if (!HeapFullException.fits(columns * bytesEach)) {
      throw HeapFullException.pastLimit(
          "%s: row %d has %,d columns or more, and the Java heap limits a row to %,d"
              .formatted(
                  file, line, columns, HeapFullException.usableBytes(MAX_HEAP_BYTES) / bytesEach),
          columns * Math.max(bytesEach, ADVISED_BYTES_PER_COLUMN),
          FEWER_COLUMNS);
    }
  }

  /** Checks the schema of a file with numbered features. */
  public static void requireFeatures(String file, long features) {
    HeapFullException.require(
        features * BYTES_PER_FEATURE,
        () ->
            "%s has %,d features by its highest index, and a model of them"
                .formatted(file, features));
  }

  /** Checks the float32 values of a file's first rows, and reports the likely need of all rows. */
  public static void requireFirstRows(String file, long expectedRows, long rows, long values) {
    if (values * Float.BYTES > MAX_HEAP_BYTES) {
      throw HeapFullException.of(
          "%s, judging by its first %,d rows,".formatted(file, rows),
          bytesAtEnd(expectedRows, rows, values),
          null);
    }
  }

  /** Returns whether a file would fit if it went on like its first rows. */
  public static boolean isLikelyToFit(long expectedRows, long rows, long values) {
    return bytesAtEnd(expectedRows, rows, values) <= MAX_HEAP_BYTES;
  }

  private static long bytesAtEnd(long expectedRows, long rows, long values) {
    return (long) (Math.max(1, (double) expectedRows / rows) * values * Float.BYTES);
  }

  /** Checks dense float32 samples. A compact category counts as one feature. */
  public static void requireSamples(String file, long samples, int features) {
    HeapFullException.requireArrays(
        samples * (features + 1L) * Float.BYTES,
        () -> "%s, with %,d samples of %,d features,".formatted(file, samples, features));
  }
}
