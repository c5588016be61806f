package dev.starling.version;

/**
 * Versions side by side in words of 64 bits, the first in the lowest: four of 16 bits, two of 32,
 * or one as it is. Below 64 bits a version is a count of incarnation 0 that leaves its top bit
 * clear, so that one subtraction compares all of a word, and none borrows from its neighbour.
 *
 * <p>A width is told by its logarithm: {@link #NARROWEST} is 4, and {@link #WHOLE} 6. What takes
 * whole arrays and a width is for packed ones alone. Stateless.
 */
final class PackedCounts {
  static final int NARROWEST = 4;
  static final int WHOLE = 6;
  private static final int MIDDLE = 5;

  /** So many counts of 15 bits add up to less than 2³². */
  private static final int MOST_NARROWEST = 1 << 17;

  private static final int PER_CACHE_LINE = 8;
  private static final int MOST_PEEKED = 8 * PER_CACHE_LINE;

  private static final long ONES_OF_16 = 0x0001000100010001L;
  private static final long ONES_OF_32 = 0x0000000100000001L;
  private static final long LOW_16 = 0x0000FFFF0000FFFFL;
  private static final long LOW_32 = 0x00000000FFFFFFFFL;

  private PackedCounts() {}

  /** The least width that {@code version} fits, in a vector of so many columns. */
  static int widthFor(long version, int columns) {
    if (version >>> (Short.SIZE - 1) == 0 && columns <= MOST_NARROWEST) {
      return NARROWEST;
    }
    return version >>> (Integer.SIZE - 1) == 0 ? MIDDLE : WHOLE;
  }

  /** Zeros. */
  static long[] allocate(int columns, int width) {
    return new long[((columns - 1) >> (WHOLE - width)) + 1];
  }

  static long get(long[] words, int width, int column) {
    return (words[column >> (WHOLE - width)] >>> (column << width)) & mask(width);
  }

  /** Reads the first words; the processor finds more by itself, once they are read in order. */
  static long prefetch(long[] words) {
    int last = Math.min(words.length, MOST_PEEKED) - 1;
    long sum = words[last];
    for (int i = 0; i < last; i += PER_CACHE_LINE) {
      sum += words[i];
    }
    return sum;
  }

  /** {@code version} must fit. */
  static void put(long[] words, int width, int column, long version) {
    int word = column >> (WHOLE - width);
    words[word] =
        (words[word] & ~(mask(width) << (column << width))) | version << (column << width);
  }

  /**
   * Raises each of {@code known} to its like in {@code received}.
   *
   * @return by how much, over all
   */
  static long raise(long[] known, long[] received, int width) {
    // Each width by itself, so that the compiler knows its masks.
    return width == NARROWEST
        ? addHalves(raiseInPairs(known, received, NARROWEST))
        : raiseInPairs(known, received, MIDDLE);
  }

  /** What {@link #raise} would return. */
  static long lacks(long[] known, long[] received, int width) {
    long sums = 0;
    for (int i = 0; i < known.length; i++) {
      sums += inPairs(advances(known[i], received[i], width), width);
    }
    return width == NARROWEST ? addHalves(sums) : sums;
  }

  /**
   * Gives each of {@code known} that is 0 the value of its like in {@code received}.
   *
   * @return how many of those are not 0 any more
   */
  static int fillIn(long[] known, long[] received, int width) {
    int filled = 0;
    for (int i = 0; i < known.length; i++) {
      long news = ~reach(known[i], 1, width) & reach(received[i], 1, width);
      known[i] |= received[i] & belowTops(news, width);
      filled += Long.bitCount(news);
    }
    return filled;
  }

  /** How many are above 0 and below {@code least}, which may be any number. */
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

  /** max(0, received − known) of each; a branch would be mispredicted for every other origin. */
  private static long advances(long known, long received, int width) {
    long ahead = (received | tops(width)) - known;
    return ahead & belowTops(ahead & tops(width), width);
  }

  /** The top bit of each that is at least {@code least}. */
  private static long reach(long word, long least, int width) {
    return ((word | tops(width)) - least * ones(width)) & tops(width);
  }

  /** All other bits of those whose top bit is set. */
  private static long belowTops(long tops, int width) {
    return tops - (tops >>> top(width));
  }

  /** Sums of two neighbours, each in the room of both. */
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
