package dev.starling.gossiprate.pacing;

/**
 * Estimates the bytes per second that a node may send, by multiplicative decrease and accelerating
 * increase, like TCP CUBIC. The congestion signal is back-pressure. Aeron retransmits lost packets
 * within its window, so loss and a slow receiver lower the estimate just as a slow link does.
 *
 * <p>A JVM that compiles, evaluates or waits for a core causes back-pressure too. A link fills at
 * the same rate every time and such stalls do not, so the budget returns quickly unless congestion
 * has recurred at a similar rate. Used by one thread.
 */
final class BandwidthEstimator {
  /** Share of a period with a blocked push above which the link may be full. */
  private static final double SUSPECT = 0.1;

  /**
   * Congested share above which a single period lowers the estimate; a receiver's pause causes
   * less.
   */
  private static final double CERTAIN = 0.5;

  /** Share of the achieved rate that remains after congestion, so that the queue drains. */
  private static final double BACK_OFF = 0.75;

  /** Growth per second, t seconds after congestion, is t² times this, up to {@link #MAX_GROWTH}. */
  private static final double GROWTH = 0.0625;

  private static final double MAX_GROWTH = 1.1;

  /** The t at which growth begins after congestion that has not recurred. */
  private static final double HEAD_START_SECONDS = 3;

  /** Two rates within this factor of each other count as the same limit. */
  private static final double SIMILAR = 1.3;

  /** Longer periods count as this long, so that one period at most triples the budget. */
  private static final double MAX_PERIOD_SECONDS = 1;

  /** Share of the budget that a period must use to test it. */
  private static final double TESTED = 0.6;

  private static final double UNTESTED_GROWTH = 0.05;

  /** A budget that slows nobody stops growing at this multiple of its use. */
  private static final double MAX_HEADROOM = 4;

  /** Pushes up to this size rarely block on an idle link: two fit in Aeron's unsent window. */
  private static final double SMALL_PUSH_BYTES = 32 * 1024;

  /** The two thresholds for far larger pushes, which wait for the media driver on any link. */
  private static final double SUSPECT_IF_LARGE = 0.7;

  private static final double CERTAIN_IF_LARGE = 0.9;

  private double budget = Double.POSITIVE_INFINITY;
  private boolean wasSuspect;
  private boolean hasRecurred;
  private double calmSeconds;

  /** Bytes per second in the latest congested period; 0 before the first. */
  private double congestedAt;

  /** Returns the budget in bytes per second; infinite until the link has been full. */
  double budget() {
    return budget;
  }

  /** Returns whether the last two congested periods had a similar rate, as on a full link. */
  boolean hasRecurred() {
    return hasRecurred;
  }

  /**
   * Lowers the budget if a period was congested.
   *
   * @param sent bytes per second handed to the link
   * @param blockedShare share of the period in which a push was waiting for the link
   * @param pushBytes the size of the period's pushes
   * @return whether the period was calm, so that the budget may {@link #grow}
   */
  boolean onPeriod(double sent, double blockedShare, double pushBytes) {
    double sizeWeight = Math.max(0, 1 - SMALL_PUSH_BYTES / pushBytes);
    boolean isSuspect = blockedShare > SUSPECT + sizeWeight * (SUSPECT_IF_LARGE - SUSPECT);
    boolean isCertain = blockedShare > CERTAIN + sizeWeight * (CERTAIN_IF_LARGE - CERTAIN);
    if (sent > 0 && (isCertain || (isSuspect && wasSuspect))) {
      backOff(sent);
    }
    wasSuspect = isSuspect;
    return !isSuspect;
  }

  /**
   * Raises the budget after a calm period.
   *
   * @param sent bytes per second handed to the link
   * @param isLimiting whether the budget is too low for the learners' speed. They may then use
   *     little of it all the same, because they also wait for each other and for the CPU.
   */
  void grow(double periodSeconds, double sent, boolean isLimiting) {
    double seconds = Math.min(periodSeconds, MAX_PERIOD_SECONDS);
    if (isLimiting || sent > TESTED * budget) {
      calmSeconds += seconds;
      budget *= StrictMath.exp(Math.min(MAX_GROWTH, GROWTH * calmSeconds * calmSeconds) * seconds);
    } else if (budget < MAX_HEADROOM * sent) {
      budget *= StrictMath.exp(UNTESTED_GROWTH * seconds);
    }
  }

  private void backOff(double sent) {
    // A peer that stalls says little about the link, so the first period at most halves the budget.
    double floor = Double.isInfinite(budget) || wasSuspect ? 0 : budget / 2;
    budget = Math.min(budget, Math.max(floor, BACK_OFF * sent));
    hasRecurred = sent < SIMILAR * congestedAt && congestedAt < SIMILAR * sent;
    calmSeconds = hasRecurred ? 0 : HEAD_START_SECONDS;
    congestedAt = sent;
  }
}
