package dev.starling.version;

/**
 * SWAR (SIMD within a register) operations on versions packed into 64-bit words, first field in the
 * lowest bits: four fields of 16 bits, two of 32, or one full version. A field narrower than 64
 * bits holds a count of incarnation 0 and keeps its top bit clear, so one subtraction compares all
 * fields of a word without borrows between them.
 *
 * <p>A width is given as its base-2 logarithm: {@link #NARROWEST} is 4, and {@link #WHOLE} is 6.
 * Methods that process whole arrays support only widths below {@link #WHOLE}. Stateless.
 */
final class PackedCounts {
  static final int NARROWEST = 4;
  static final int WHOLE = 6;
  private static final int MIDDLE = 5;

  /** The most columns for which a sum of 15-bit counts stays below 2³². */
  private static final int MOST_NARROWEST = 1 << 17;

  private static final int PER_CACHE_LINE = 8;
  private static final int MAX_PREFETCHED = 8 * PER_CACHE_LINE;

  private static final long ONES_OF_16 = 0x0001000100010001L;
  private static final long ONES_OF_32 = 0x0000000100000001L;
  private static final long LOW_16 = 0x0000FFFF0000FFFFL;
  private static final long LOW_32 = 0x00000000FFFFFFFFL;

  private PackedCounts() {}

  /**
   * Returns the smallest width that fits {@code version} in a vector of {@code columns} columns.
   */
  static int widthFor(long version, int columns) {
    if (version >>> (Short.SIZE - 1) == 0 && columns <= MOST_NARROWEST) {
      return NARROWEST;
    }
    return version >>> (Integer.SIZE - 1) == 0 ? MIDDLE : WHOLE;
  }

  /** Allocates a zeroed array. */
  static long[] allocate(int columns, int width) {
    return new long[((columns - 1) >> (WHOLE - width)) + 1];
  }

  static long get(long[] words, int width, int column) {
    return (words[column >> (WHOLE - width)] >>> (column << width)) & mask(width);
  }

  /** Prefetches the first words; the hardware prefetcher handles the rest of a sequential read. */
  static long prefetch(long[] words) {
    int last = Math.min(words.length, MAX_PREFETCHED) - 1;
    long sum = words[last];
    for (int i = 0; i < last; i += PER_CACHE_LINE) {
      sum += words[i];
    }
    return sum;
  }

  /** Stores {@code version}, which must fit the width. */
  static void put(long[] words, int width, int column, long version) {
    int word = column >> (WHOLE - width);
    words[word] =
        (words[word] & ~(mask(width) << (column << width))) | version << (column << width);
  }

  /**
   * Sets {@code known} to the field-wise maximum of {@code known} and {@code received}.
   *
   * @return the total increase
   */
  static long raise(long[] known, long[] received, int width) {
    // One call per width, so that the JIT compiler sees constant masks.
    return width == NARROWEST
        ? addHalves(raiseInPairs(known, received, NARROWEST))
        : raiseInPairs(known, received, MIDDLE);
  }

  /** Returns the result of {@link #raise} without modifying {@code known}. */
  static long lacks(long[] known, long[] received, int width) {
    long sums = 0;
    for (int i = 0; i < known.length; i++) {
      sums += inPairs(advances(known[i], received[i], width), width);
    }
    return width == NARROWEST ? addHalves(sums) : sums;
  }

  /**
   * Copies from {@code received} each field that is 0 in {@code known}.
   *
   * @return the number of fields that became non-zero
   */
  static int fillIn(long[] known, long[] received, int width) {
    int filled = 0;
    for (int i = 0; i < known.length; i++) {
      long unseen = ~reach(known[i], 1, width) & reach(received[i], 1, width);
      known[i] |= received[i] & belowTops(unseen, width);
      filled += Long.bitCount(unseen);
    }
    return filled;
  }

  /** Counts the fields above 0 and below {@code least}, which may have any value. */
  static int countBelow(long[] words, int width, long least) {
    long within = Math.max(0, Math.min(least, 1L << top(width)));
    int below = 0;
    for (long word : words) {
      below += Long.bitCount(reach(word, 1, width) & ~reach(word, within, width));
    }
    return below;
  }

  private static long raiseInPairs(long[] known, long[] received, int width) {
    long sums = 0;
    for (int i = 0; i < known.length; i++) {
      long advances = advances(known[i], received[i], width);
      known[i] += advances;
      sums += inPairs(advances, width);
    }
    return sums;
  }

  /** Returns max(0, received − known) per field; a branch would be mispredicted half the time. */
  private static long advances(long known, long received, int width) {
    long ahead = (received | tops(width)) - known;
    return ahead & belowTops(ahead & tops(width), width);
  }

  /** Returns a mask with the top bit set in each field that is at least {@code least}. */
  private static long reach(long word, long least, int width) {
    return ((word | tops(width)) - least * ones(width)) & tops(width);
  }

  /** Returns a mask of the lower bits of each field whose top bit is set. */
  private static long belowTops(long tops, int width) {
    return tops - (tops >>> top(width));
  }

  /** Adds adjacent fields in pairs, into fields of twice the width. */
  private static long inPairs(long word, int width) {
    long lower = width == NARROWEST ? LOW_16 : LOW_32;
    return (word & lower) + ((word >>> (1 << width)) & lower);
  }

  private static long addHalves(long word) {
    return inPairs(word, MIDDLE);
  }

  private static int top(int width) {
    return (1 << width) - 1;
  }

  private static long tops(int width) {
    return ones(width) << top(width);
  }

  private static long ones(int width) {
    return width == NARROWEST ? ONES_OF_16 : ONES_OF_32;
  }

  private static long mask(int width) {
    return -1L >>> (Long.SIZE - (1 << width));
  }
}
