package dev.starling.data.parquet;

import java.util.Arrays;
import java.util.Objects;

/**
 * Decodes Parquet's hybrid of run-length encoding and bit packing, in which pages hold their
 * definition levels and dictionary ids. The decoder of parquet-java yields one value per call,
 * which makes loading a table 10 to 20 % slower. Truncated bytes cause an unchecked exception. Used
 * by one thread.
 */
final class HybridRuns {
  private final byte[] bytes;
  private final int width;
  private int position;
  private long leftInRun;
  private boolean isPacked;

  /** The repeated value, or the {@link #buffered} bits that have been read but not used. */
  private long bits;

  private int buffered;

  /**
   * @param width bits per value
   */
  HybridRuns(int width, byte[] bytes) {
    this.width = Objects.checkIndex(width, Integer.SIZE + 1);
    this.bytes = bytes;
  }

  /** Writes the next {@code count} values to the start of {@code values}. */
  void read(int[] values, int count) {
    int from = 0;
    while (from < count) {
      if (leftInRun == 0) {
        startRun();
      }
      int to = (int) Math.min(count, from + leftInRun);
      if (isPacked) {
        unpack(values, from, to);
      } else {
        Arrays.fill(values, from, to, (int) bits);
      }
      leftInRun -= to - from;
      from = to;
    }
  }

  private void startRun() {
    int header = 0;
    int shift = 0;
    do {
      header |= (bytes[position] & 0x7F) << shift;
      shift += 7;
    } while (bytes[position++] < 0);
    isPacked = (header & 1) == 1;
    leftInRun = (header >>> 1) * (isPacked ? 8L : 1L);
    bits = 0;
    for (int bit = 0; !isPacked && bit < width; bit += Byte.SIZE) {
      bits |= (bytes[position++] & 0xFFL) << bit;
    }
  }

  private void unpack(int[] values, int from, int to) {
    long mask = (1L << width) - 1;
    long word = bits;
    int held = buffered;
    int at = position;
    for (int i = from; i < to; i++) {
      while (held < width) {
        word |= (bytes[at++] & 0xFFL) << held;
        held += Byte.SIZE;
      }
      values[i] = (int) (word & mask);
      word >>>= width;
      held -= width;
    }
    bits = word;
    buffered = held;
    position = at;
  }
}
