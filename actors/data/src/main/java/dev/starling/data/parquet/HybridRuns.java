package dev.starling.data.parquet;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/**
 * Decodes Parquet's hybrid of run-length encoding and bit packing, in which pages hold their
 * definition levels and dictionary ids. The decoder of parquet-java yields one value per call,
 * which makes loading a table 10 to 20 % slower. Truncated bytes cause an unchecked exception. Used
 * by one thread.
 */
final class HybridRuns {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** Padded, so that a word can be read at each byte. */
  private final byte[] bytes;

  private final int width;
  private long positionBits;
  private long leftInRun;
  private boolean isPacked;
  private int repeated;

  /**
   * @param width bits per value
   * @param page is consumed as far as it is available
   */
  HybridRuns(int width, InputStream page) throws IOException {
    this.width = Objects.checkIndex(width, Integer.SIZE + 1);
    bytes = new byte[page.available() + Long.BYTES];
    new DataInputStream(page).readFully(bytes, 0, bytes.length - Long.BYTES);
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
        Arrays.fill(values, from, to, repeated);
      }
      leftInRun -= to - from;
      from = to;
    }
    Objects.checkFromToIndex(0, positionBits, 8L * (bytes.length - Long.BYTES));
  }

  private void startRun() {
    int position = (int) (positionBits / Byte.SIZE);
    int header = 0;
    int shift = 0;
    do {
      header |= (bytes[position] & 0x7F) << shift;
      shift += 7;
    } while (bytes[position++] < 0);
    isPacked = (header & 1) == 1;
    leftInRun = (header >>> 1) * (isPacked ? 8L : 1L);
    repeated = 0;
    for (int bit = 0; !isPacked && bit < width; bit += Byte.SIZE) {
      repeated |= (bytes[position++] & 0xFF) << bit;
    }
    positionBits = (long) Byte.SIZE * position;
  }

  private void unpack(int[] values, int from, int to) {
    long mask = (1L << width) - 1;
    long bit = positionBits;
    for (int i = from; i < to; i++, bit += width) {
      values[i] = (int) (((long) WORDS.get(bytes, (int) (bit >>> 3)) >>> (bit & 7)) & mask);
    }
    positionBits = bit;
  }
}
