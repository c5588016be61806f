package dev.starling.gossiprate;

/**
 * Estimates the bytes per second that a node may send, by multiplicative decrease and accelerating
 * increase, like TCP CUBIC. The congestion signal is back-pressure. Aeron retransmits lost packets
 * within its window, so loss and a slow receiver lower the estimate just as a slow link does. Used
 * by one thread.
 */
final class BandwidthEstimator {
  /** Share of a period with a blocked push above which the link may be full. */
  private static final double SUSPECT = 0.1;

  /** The same share above which one period suffices; a receiver's pause causes less. */
  private static final double CERTAIN = 0.5;

  /** Share of the achieved rate that remains after congestion, so that the queue drains. */
  private static final double BACK_OFF = 0.75;

  /** Growth in the i-th period after congestion is i² times this, up to {@link #MAX_GROWTH}. */
  private static final double GROWTH = 0.0005;

  private static final double MAX_GROWTH = 0.25;

  private static final double TESTED = 0.6;
  private static final double UNTESTED_GROWTH = 0.01;

  /** The budget stops growing at this multiple of its use, because nothing tests it there. */
  private static final double MAX_HEADROOM = 4;

  /** Bytes of a push that the transport takes at once on an idle link. */
  private static final double WINDOW_BYTES = 128 * 1024;

  /** The two thresholds for pushes far larger than the window, which block even on an idle link. */
  private static final double SUSPECT_IF_LARGE = 0.7;

  private static final double CERTAIN_IF_LARGE = 0.9;

  private double budget = Double.POSITIVE_INFINITY;
  private boolean wasSuspect;
  private int calmPeriods;

  /** Returns the budget in bytes per second; infinite until the link has been full. */
  double budget() {
    return budget;
  }

  /**
   * Updates the budget after a period.
   *
   * @param sent bytes per second handed to the link
   * @param blockedShare share of the period in which a push was waiting for the link
   * @param pushBytes the size of the period's pushes
   */
  void onPeriod(double sent, double blockedShare, double pushBytes) {
    double beyondWindow = Math.max(0, 1 - WINDOW_BYTES / pushBytes);
    boolean isSuspect = blockedShare > SUSPECT + beyondWindow * (SUSPECT_IF_LARGE - SUSPECT);
    boolean isCertain = blockedShare > CERTAIN + beyondWindow * (CERTAIN_IF_LARGE - CERTAIN);
    if (sent > 0 && (isCertain || (isSuspect && wasSuspect))) {
      // A peer that stalls says little about the link, so the first period at most halves the
      // budget.
      double floor = Double.isInfinite(budget) || wasSuspect ? 0 : budget / 2;
      budget = Math.min(budget, Math.max(floor, BACK_OFF * sent));
      calmPeriods = 0;
    } else if (!isSuspect && budget < MAX_HEADROOM * sent) {
      // Only a period that used much of the budget shows that the link can take more.
      boolean isTested = sent > TESTED * budget;
      calmPeriods += isTested ? 1 : 0;
      budget *=
          1
              + (isTested
                  ? Math.min(MAX_GROWTH, GROWTH * calmPeriods * calmPeriods)
                  : UNTESTED_GROWTH);
    }
    wasSuspect = isSuspect;
  }
}
