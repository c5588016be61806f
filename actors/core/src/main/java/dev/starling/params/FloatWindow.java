package dev.starling.params;

import java.util.Objects;
import org.agrona.UnsafeApi;

/**
 * A part of a {@link ParameterVector}, for element-wise loops that work on it in place. A flyweight
 * like {@link ParameterView}, but writable. Used by one thread at a time.
 *
 * <p>C2 vectorizes a loop over off-heap memory in this form, with a short body:
 *
 * <pre>
 * {@code for (int i = 0, n = window.length(); i < n; i++) window.set(i, window.get(i) * array[i]);}
 * </pre>
 *
 * <p>The body may use any number of arrays at the index i. If the body writes a window, it must use
 * no second one, because the compiler cannot tell whether they overlap.
 */
public final class FloatWindow {
  /** A mask of low bits. The compiler needs the proof that a byte offset fits in an int. */
  static final int MAX_LENGTH = (1 << 28) - 1;

  /**
   * The compiler packs two accesses together only if their constant offsets agree, so a window
   * imitates the header of an array.
   */
  private static final long HEADER_BYTES = UnsafeApi.arrayBaseOffset(float[].class);

  /** A field, because the compiler would cancel a constant against the one in {@link #at}. */
  private final long headerBytes = HEADER_BYTES;

  private long origin;
  private int length;

  /**
   * Wraps {@code length} values of {@code vector}, starting at {@code offset}. Valid until the
   * vector is closed.
   */
  public FloatWindow wrap(ParameterVector vector, int offset, int length) {
    ParameterVector.requireRange(0, length, MAX_LENGTH);
    origin = vector.addressOf(offset, length) - headerBytes;
    this.length = length;
    return this;
  }

  public int length() {
    return length & MAX_LENGTH;
  }

  public float get(int index) {
    return UnsafeApi.getFloat(at(origin, index, length()));
  }

  public void set(int index, float value) {
    UnsafeApi.putFloat(at(origin, index, length()), value);
  }

  /** Multiplies each value by the factor of the same index. */
  public void multiplyBy(float[] factors) {
    for (int i = 0, n = length(); i < n; i++) {
      set(i, get(i) * factors[i]);
    }
  }

  /** Multiplies {@code count} values at {@code address}, both checked by the caller. */
  static void scale(float factor, long address, int count) {
    for (int i = 0, n = count & MAX_LENGTH; i < n; i++) {
      long at = at(address - HEADER_BYTES, i, n);
      UnsafeApi.putFloat(at, factor * UnsafeApi.getFloat(at));
    }
  }

  /**
   * Adds the window's rows, each as long as {@code sums}, in their order, on which stored runs
   * depend; four at a time, to save stores.
   */
  public void addRowsTo(float[] sums) {
    long rowBytes = (long) sums.length * Float.BYTES;
    long row = origin;
    int left = length / sums.length;
    for (; left >= 4; left -= 4, row += 4 * rowBytes) {
      addFourRows(row, row + rowBytes, row + 2 * rowBytes, row + 3 * rowBytes, sums);
    }
    for (; left > 0; left--, row += rowBytes) {
      addRow(row, sums);
    }
  }

  private static void addFourRows(long a, long b, long c, long d, float[] sums) {
    for (int i = 0, n = sums.length & MAX_LENGTH; i < n; i++) {
      sums[i] =
          sums[i]
              + UnsafeApi.getFloat(at(a, i, n))
              + UnsafeApi.getFloat(at(b, i, n))
              + UnsafeApi.getFloat(at(c, i, n))
              + UnsafeApi.getFloat(at(d, i, n));
    }
  }

  private static void addRow(long row, float[] sums) {
    for (int i = 0, n = sums.length & MAX_LENGTH; i < n; i++) {
      sums[i] += UnsafeApi.getFloat(at(row, i, n));
    }
  }

  /**
   * The compiler moves the check out of a loop. Without the range that the check proves, some loops
   * stay scalar once they are inlined.
   */
  private static long at(long origin, int index, int length) {
    return origin + ((long) Objects.checkIndex(index, length) * Float.BYTES + HEADER_BYTES);
  }
}
