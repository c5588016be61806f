package dev.starling.sim.staleness;

import java.util.Arrays;

/**
 * Rows of counts from 0 to 2³¹ − 1, each count in as few bits as the highest of all needs: 8, 16 or
 * 32. A row of 64 counts below 128 is one cache line, and eight of them are raised at once. The
 * highest bit of each count stays 0, so that a subtraction of whole words borrows from no
 * neighbour. Used by one thread.
 */
final class PackedRows {
  private static final int WORDS_PER_CACHE_LINE = 8;

  /** 1 MB: a second-level cache of today. */
  private static final int WORDS_IN_CACHE = 1 << 17;

  /** Behind the header of a large array, this many words on, a cache line begins. */
  private static final int ALIGNED = 6;

  private final int rows;
  private final int width;
  private int bits;
  private int wordsPerRow;

  /** The highest bit of each count in a word. */
  private long tops;

  private long[] words;

  /**
   * All counts 0.
   *
   * @param bits of a count at first
   */
  PackedRows(int rows, int width, int bits) {
    this.rows = rows;
    this.width = width;
    this.bits = bits;
    wordsPerRow = (int) (((long) width * bits + Long.SIZE - 1) / Long.SIZE);
    tops = Long.divideUnsigned(-1, mask()) << (bits - 1);
    words = new long[Math.addExact(ALIGNED, Math.multiplyExact(rows, wordsPerRow))];
  }

  /** So many rows of zeros, as wide as these. */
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

  /** Fills {@code counts} with the first ones of a row. */
  void read(int row, int[] counts) {
    int start = start(row);
    int column = 0;
    // Constant shifts are faster, and the largest runs are too short to outgrow a byte.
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

  /** Makes a row equal to one of {@code source}, which may be these rows. */
  void copy(int row, PackedRows source, int sourceRow) {
    agreeWith(source);
    System.arraycopy(source.words, start(sourceRow), words, start(row), wordsPerRow);
  }

  /** Raises each count of a row to that in a row of {@code source}, which may be these rows. */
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

  /** Whether rows are near anyway, so that touching them gains nothing. */
  boolean fitsTheCache() {
    return words.length <= WORDS_IN_CACHE;
  }

  /**
   * Reads a word of each cache line of a row, so that the line is on its way when it is needed: a
   * loop over several rows has all its misses at once, one push after the other only its own.
   *
   * @return what was read, to be used somewhere lest the compiler leaves it out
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
