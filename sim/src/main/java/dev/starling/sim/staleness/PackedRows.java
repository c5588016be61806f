package dev.starling.sim.staleness;

import java.util.Arrays;

/**
 * Bit-packed matrix of counters from 0 to 2³¹ − 1. All counters use 8, 16 or 32 bits, as the
 * largest requires. A row of 64 counters below 128 fills one cache line, and the element-wise
 * maximum processes eight per word (SWAR). Each counter's top bit stays 0 as a guard, so that
 * word-wide subtraction never borrows from a neighbouring counter. Not thread-safe.
 */
final class PackedRows {
  private static final int WORDS_PER_CACHE_LINE = 8;

  /** 1 MB, a typical L2 cache. */
  private static final int WORDS_IN_CACHE = 1 << 17;

  /** Offset in words at which a cache line begins, given the header of a large array. */
  private static final int ALIGNED = 6;

  private final int rows;
  private final int width;
  private int bits;
  private int wordsPerRow;

  /** Mask of the top bit of each counter in a word. */
  private long tops;

  private long[] words;

  /**
   * Creates a zero matrix.
   *
   * @param bits initial bits per counter
   */
  PackedRows(int rows, int width, int bits) {
    this.rows = rows;
    this.width = width;
    this.bits = bits;
    wordsPerRow = (int) (((long) width * bits + Long.SIZE - 1) / Long.SIZE);
    tops = Long.divideUnsigned(-1, mask()) << (bits - 1);
    words = new long[Math.addExact(ALIGNED, Math.multiplyExact(rows, wordsPerRow))];
  }

  /** Returns a zero matrix of {@code count} rows with the same row layout. */
  PackedRows alike(int count) {
    return new PackedRows(count, width, bits);
  }

  int get(int row, int column) {
    int bit = column * bits;
    return (int) ((words[start(row) + bit / Long.SIZE] >>> bit) & mask());
  }

  void set(int row, int column, int count) {
    while (count >> (bits - 1) > 0) {
      widenTo(2 * bits);
    }
    int bit = column * bits;
    int at = start(row) + bit / Long.SIZE;
    words[at] = (words[at] & ~(mask() << bit)) | ((long) count << bit);
  }

  /** Fills {@code counts} with the leading counters of a row. */
  void read(int row, int[] counts) {
    int start = start(row);
    int column = 0;
    // Fast path with constant shifts; the largest runs are too short to outgrow a byte.
    for (; bits == Byte.SIZE && column + Long.BYTES <= counts.length; column += Long.BYTES) {
      long word = words[start + column / Long.BYTES];
      for (int i = 0; i < Long.BYTES; i++) {
        counts[column + i] = (byte) (word >>> (i * Byte.SIZE));
      }
    }
    long mask = mask();
    for (; column < counts.length; column++) {
      int bit = column * bits;
      counts[column] = (int) ((words[start + bit / Long.SIZE] >>> bit) & mask);
    }
  }

  void clear(int row) {
    Arrays.fill(words, start(row), start(row + 1), 0);
  }

  /** Overwrites a row with a row of {@code source}, which may be this matrix. */
  void copy(int row, PackedRows source, int sourceRow) {
    agreeWith(source);
    System.arraycopy(source.words, start(sourceRow), words, start(row), wordsPerRow);
  }

  /**
   * Sets a row to its element-wise maximum with a row of {@code source}, which may be this matrix.
   */
  void raise(int row, PackedRows source, int sourceRow) {
    agreeWith(source);
    int to = start(row);
    int from = start(sourceRow);
    for (int i = 0; i < wordsPerRow; i++) {
      long known = words[to + i];
      long ahead = (source.words[from + i] | tops) - known;
      long unborrowed = ahead & tops;
      words[to + i] = known + (ahead & (unborrowed - (unborrowed >>> (bits - 1))));
    }
  }

  /** Returns whether the matrix fits in the L2 cache, in which case prefetching gains nothing. */
  boolean fitsTheCache() {
    return words.length <= WORDS_IN_CACHE;
  }

  /**
   * Prefetches a row by reading one word of each of its cache lines. A loop over several rows
   * overlaps all their cache misses, whereas consecutive pushes incur them one push at a time.
   *
   * @return a sum of the words read, which the caller must consume to prevent dead-code elimination
   */
  long touch(int row) {
    int start = start(row);
    long read = words[start] + words[start + wordsPerRow - 1];
    for (int i = WORDS_PER_CACHE_LINE; i < wordsPerRow; i += WORDS_PER_CACHE_LINE) {
      read += words[start + i];
    }
    return read;
  }

  private int start(int row) {
    return ALIGNED + row * wordsPerRow;
  }

  private long mask() {
    return (1L << bits) - 1;
  }

  private void agreeWith(PackedRows other) {
    if (bits < other.bits) {
      widenTo(other.bits);
    } else if (bits > other.bits) {
      other.widenTo(bits);
    }
  }

  private void widenTo(int moreBits) {
    PackedRows wider = new PackedRows(rows, width, moreBits);
    for (int row = 0; row < rows; row++) {
      for (int column = 0; column < width; column++) {
        wider.set(row, column, get(row, column));
      }
    }
    bits = moreBits;
    wordsPerRow = wider.wordsPerRow;
    tops = wider.tops;
    words = wider.words;
  }
}
