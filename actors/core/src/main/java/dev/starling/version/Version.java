package dev.starling.version;

/**
 * A logical timestamp of one learner's updates, packed into a {@code long} that is compared as a
 * whole: the incarnation in the upper 23 bits (below the sign) and the update count in the lower
 * 40. A learner that restarts without its latest count takes a higher incarnation, so versions
 * never decrease.
 */
public final class Version {
  /** The version of a learner that has never been heard from. */
  public static final long NONE = 0;

  private static final int COUNT_BITS = 40;
  private static final long COUNT_MASK = (1L << COUNT_BITS) - 1;

  private Version() {}

  /** Returns the version of {@code count} updates in {@code incarnation}, which starts at 0. */
  public static long of(int incarnation, long count) {
    if (incarnation < 0 || incarnation >= 1 << 23) {
      throw new IllegalArgumentException("incarnation out of [0, 2^23): " + incarnation);
    }
    if (count < 0 || count > COUNT_MASK) {
      throw new IllegalArgumentException("count out of [0, 2^40): " + count);
    }
    return ((long) incarnation << COUNT_BITS) | count;
  }

  public static int incarnation(long version) {
    return (int) (version >>> COUNT_BITS);
  }

  static boolean areOfOneIncarnation(long one, long other) {
    return (one ^ other) <= COUNT_MASK;
  }

  /** Returns the number of updates within the version's incarnation. */
  public static long count(long version) {
    return version & COUNT_MASK;
  }

  /**
   * Returns how many updates of {@code newer} are missing from {@code known}, 0 or more. If the
   * incarnations differ, all updates of the new one count.
   */
  public static long behind(long known, long newer) {
    if (newer <= known) {
      return 0;
    }
    return incarnation(newer) == incarnation(known) ? count(newer) - count(known) : count(newer);
  }
}
