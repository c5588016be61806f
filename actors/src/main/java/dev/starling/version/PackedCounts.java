package dev.starling.version;

/**
 * Versions side by side in words of 64 bits, the first in the lowest: four of 16 bits, two of 32,
 * or one as it is. Below 64 bits a version is a count of incarnation 0 that leaves its top bit
 * clear, so that one subtraction compares all of a word, and none borrows from its neighbour.
 *
 * <p>A width is told by its logarithm: {@link #NARROWEST} is 4, and {@link #WHOLE} 6. Stateless.
 */
final class PackedCounts {
  static final int NARROWEST = 4;
  static final int WHOLE = 6;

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
    return version >>> (Integer.SIZE - 1) == 0 ? NARROWEST + 1 : WHOLE;
  }

  /** Zeros. */
  static long[] allocate(int columns, int width) {
    return new long[((columns - 1) >> (WHOLE - width)) + 1];
  }

  static long get(long[] words, int width, int column) {
    return (words[column >> (WHOLE - width)] >>> (column << width)) & mask(width);
  }

  /** Reads the first words; the processor finds more by itself, once they are read in order. */
  static long peek(long[] words) {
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
   * Raises each of {@code known} to its like in {@code received}; below {@link #WHOLE} only.
   *
   * @return by how much, over all
   */
  static long raise(long[] known, long[] received, int width) {
    if (width == NARROWEST) {
      long sums = raise(known, received, ONES_OF_16, Short.SIZE, LOW_16);
      return (sums & LOW_32) + (sums >>> Integer.SIZE);
    }
    return raise(known, received, ONES_OF_32, Integer.SIZE, LOW_32);
  }

  /**
   * Gives each of {@code known} that is 0 the value of its like in {@code received}; below {@link
   * #WHOLE} only.
   *
   * @return how many of those are not 0 any more
   */
  static int fillIn(long[] known, long[] received, int width) {
    int top = (1 << width) - 1;
    long ones = width == NARROWEST ? ONES_OF_16 : ONES_OF_32;
    long tops = ones << top;
    int filled = 0;
    for (int i = 0; i < known.length; i++) {
      long news = ~((known[i] | tops) - ones) & ((received[i] | tops) - ones) & tops;
      known[i] |= received[i] & (news - (news >>> top));
      filled += Long.bitCount(news);
    }
    return filled;
  }

  /** Without a branch, which would be mispredicted for every other origin. */
  private static long raise(long[] known, long[] received, long ones, int bits, long lows) {
    long tops = ones << (bits - 1);
    long sums = 0;
    for (int i = 0; i < known.length; i++) {
      long ahead = (received[i] | tops) - known[i];
      long unborrowed = ahead & tops;
      long advances = ahead & (unborrowed - (unborrowed >>> (bits - 1)));
      known[i] += advances;
      sums += (advances & lows) + ((advances >>> bits) & lows);
    }
    return sums;
  }

  private static long mask(int width) {
    return -1L >>> -(1 << width);
  }
}
