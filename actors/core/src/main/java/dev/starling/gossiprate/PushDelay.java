package dev.starling.gossiprate;

/**
 * Estimates the effective push delay: the constant delay that would give the same staleness. An
 * update spreads at the rate α that solves α = λ·E[e^(−α·d)] over the push delays d, so fast pushes
 * count more than slow ones. If one push in four stays on its machine and the others queue for a
 * link, the effective delay is below the mean. It equals −ln(M)/(λ·M) with M = E[e^(−α·d)], which
 * is kept as an exponential moving average, each push weighted with the current α. A proposal of
 * this project. Used by one thread.
 */
final class PushDelay {
  /** Weight of the newest push. */
  private static final double SMOOTHING = 1.0 / 64;

  private double share = 1;

  /**
   * Initialises the estimate as if every push so far had taken {@code seconds}.
   *
   * @param rate λ in pushes per second
   */
  void begin(double seconds, double rate) {
    share = StrictMath.exp(-StalenessLaw.spreadExponent(rate * seconds));
  }

  /** Adds the delay of one push, from the snapshot of its versions until it is mixed. */
  void add(double seconds, double rate) {
    share += SMOOTHING * (StrictMath.exp(-rate * share * seconds) - share);
  }

  /** Returns the constant delay that would give the same spreading rate. */
  double seconds(double rate) {
    return share >= 1 ? 0 : -StrictMath.log(share) / (rate * share);
  }
}
