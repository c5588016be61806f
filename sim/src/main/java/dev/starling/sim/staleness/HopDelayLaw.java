package dev.starling.sim.staleness;

/**
 * Approximate age of information under uniform gossip with a fixed delay δ per hop (our
 * derivation). While few learners have an update, it spreads like a branching process in which each
 * member reproduces at rate λ with delay δ. Such a process grows like e^(α·t) with
 *
 * <pre>  λ·e^(−α·δ) = α,   so   α = W(λ·δ)/δ,   and   E[T] ≈ ln n/α</pre>
 *
 * <p>where W is the Lambert W function. With constant δ, staleness grows like ln n/ln ln n even at
 * λ = ln n. With δ proportional to 1/ln n it stays bounded: at δ = 1/λ and λ = ln n the estimate is
 * 1/W(1) = 1.763 for every n. The estimate is asymptotic in n and omits the constant terms of the
 * exact delay-free result. Pure.
 */
public final class HopDelayLaw {
  private static final int MOST_ITERATIONS = 64;

  private HopDelayLaw() {}

  /**
   * Solves W·e^W = x for x ≥ 0 to machine precision by Halley's method (Corless et al., "On the
   * Lambert W function", 1996, §4).
   */
  public static double lambertW(double x) {
    if (!(x >= 0) || Double.isInfinite(x)) {
      throw new IllegalArgumentException(
          "the argument of Lambert's W must be at least 0, was " + x);
    }
    double w = StrictMath.log1p(x);
    for (int i = 0; i < MOST_ITERATIONS; i++) {
      double power = StrictMath.exp(w);
      double error = w * power - x;
      double step = error / (power * (w + 1) - (w + 2) * error / (2 * w + 2));
      w -= step;
      if (Math.abs(step) <= 1e-15 * Math.abs(w)) {
        break;
      }
    }
    return w;
  }

  /** Returns α = W(λ·δ)/δ per time unit; λ if there is no delay. */
  public static double growthRate(double gossipRate, double hopDelay) {
    return hopDelay == 0 ? gossipRate : lambertW(gossipRate * hopDelay) / hopDelay;
  }

  /** Returns E[T] ≈ ln n/α, in time units. */
  public static double ageEstimate(int learners, double gossipRate, double hopDelay) {
    return StrictMath.log(learners) / growthRate(gossipRate, hopDelay);
  }
}
