package dev.starling.timeline;

/**
 * Packs a span's activity, learner and peer into one long, so that lanes (worker threads) can
 * report spans without allocating.
 */
public final class Span {
  /** No activity has been reported. */
  public static final long UNREPORTED = 0;

  /** Marks an absent learner or peer. */
  public static final int NOBODY = -1;

  private static final int LEARNER_BITS = 28;
  private static final int OCCUPATION_SHIFT = 2 * LEARNER_BITS;
  private static final long LEARNER_MASK = (1L << LEARNER_BITS) - 1;
  private static final Occupation[] OCCUPATIONS = Occupation.values();

  private Span() {}

  /**
   * @param learner below 2²⁸ − 1, or {@link #NOBODY}
   * @param peer the source of a mixed model or the target of a sent one; same range as {@code
   *     learner}
   */
  @SuppressWarnings("EnumOrdinal") // The inverse of the lookup in OCCUPATIONS.
  public static long of(Occupation occupation, int learner, int peer) {
    return (occupation.ordinal() + 1L) << OCCUPATION_SHIFT
        | (learner + 1L) << LEARNER_BITS
        | (peer + 1L);
  }

  static Occupation occupation(long what) {
    return OCCUPATIONS[(int) (what >>> OCCUPATION_SHIFT) - 1];
  }

  static int learner(long what) {
    return (int) (what >>> LEARNER_BITS & LEARNER_MASK) - 1;
  }

  static int peer(long what) {
    return (int) (what & LEARNER_MASK) - 1;
  }
}
