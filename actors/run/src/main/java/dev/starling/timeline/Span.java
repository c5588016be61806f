package dev.starling.timeline;

/**
 * What is done in a span of time, in one number, so that lanes can tell it without allocating: the
 * occupation, the learner and the other learner.
 */
public final class Span {
  /** Nobody says what is done. */
  public static final long UNTOLD = 0;

  /** In place of a learner where there is none. */
  public static final int NOBODY = -1;

  private static final int LEARNER_BITS = 28;
  private static final int OCCUPATION_SHIFT = 2 * LEARNER_BITS;
  private static final long LEARNER_MASK = (1L << LEARNER_BITS) - 1;
  private static final Occupation[] OCCUPATIONS = Occupation.values();

  private Span() {}

  /** Of no learner in particular. */
  public static long of(Occupation occupation) {
    return of(occupation, NOBODY, NOBODY);
  }

  /**
   * @param learner below 2²⁸ − 1, or {@link #NOBODY}
   * @param peer whose model is mixed, or who is sent one; as {@code learner}
   */
  @SuppressWarnings("EnumOrdinal") // The inverse of the look-up in OCCUPATIONS.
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
