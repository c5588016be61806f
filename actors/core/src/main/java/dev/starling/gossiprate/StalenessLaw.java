package dev.starling.gossiprate;

/**
 * Analytical predictions (the "law") of the steady-state staleness of uniform push gossip on the
 * complete graph. The closed forms are our own derivation for the model of Mitra and Ulukus (arXiv
 * 2404.19749).
 *
 * <p>Each of n learners makes updates at rate r (any stationary process) and pushes to a uniformly
 * drawn peer at the times of a Poisson process of rate λ, with no delay. Traced backwards in time,
 * the knowledge of a holder j spreads like first-passage percolation: the set of k learners that j
 * could have heard from grows at rate a_k = λ·k·(n−k)/(n−1), and origin i joins it at a uniformly
 * random position. With T the time until i joins, the staleness S is the number of i's updates
 * during T, hence
 *
 * <pre>  E[S] = r·E[T] = r·H(n−1)/λ,     H(m) = 1 + 1/2 + … + 1/m</pre>
 *
 * <p>With unequal rates, r·H(n−1)/min λ is an upper bound on the staleness of an origin of rate r.
 * At n = 100, r = 1 and λ = ln 100 the mean staleness is 1.124. Rates may use any one unit of time,
 * usually seconds. All methods are pure.
 */
public final class StalenessLaw {
  private static final double EULER_MASCHERONI = 0.5772156649015329;
  private static final int EXACT_UP_TO = 64;

  /** Enough for full precision at any load. */
  private static final int NEWTON_STEPS = 12;

  private StalenessLaw() {}

  /**
   * Returns the m-th harmonic number H(m); 0 for m = 0. Above 64 it uses Euler's asymptotic
   * expansion, with an error below 1e-13.
   */
  public static double harmonic(long m) {
    if (m < 0) {
      throw new IllegalArgumentException("no harmonic number of " + m);
    }
    if (m > EXACT_UP_TO) {
      double square = (double) m * m;
      return StrictMath.log((double) m)
          + EULER_MASCHERONI
          + 0.5 / m
          - 1 / (12 * square)
          + 1 / (120 * square * square);
    }
    double sum = 0;
    for (long k = m; k >= 1; k--) {
      sum += 1.0 / k;
    }
    return sum;
  }

  /** Returns E[S] = r·H(n−1)/λ, in updates; infinite at λ = 0, and 0 for a single learner. */
  public static double mean(double updateRate, int learners, double gossipRate) {
    return learners == 1 ? 0 : updateRate * harmonic(learners - 1) / gossipRate;
  }

  /**
   * Returns E[S] when a push takes a time d to arrive: r·(H(n−1) − γ·x/(1+x))/α, but no less than
   * r·(H(n−1)/λ + d), which delays only the last hop. Here x = λ·d, γ is Euler's constant, and α =
   * λ·e^(−α·d) is the growth rate of the set that a holder could have heard from, traced backwards
   * over hops of duration d. Exact at d = 0 and for two learners, and correct to leading order
   * elsewhere. The term with γ is fitted to simulations of n = 16 to 10,000 at x up to 1, which it
   * matches within about 5 %.
   *
   * @param delaySeconds d, from the snapshot of a push's versions until it is mixed, 0 or more
   */
  public static double mean(
      double updateRate, int learners, double gossipRate, double delaySeconds) {
    double load = gossipRate * delaySeconds;
    if (learners == 1 || !(load > 0)) {
      return mean(updateRate, learners, gossipRate);
    }
    double x = spreadExponent(load);
    double harmonic = harmonic(learners - 1);
    double spread = (harmonic - EULER_MASCHERONI * load / (1 + load)) * load / x;
    return updateRate / gossipRate * Math.max(harmonic + load, spread);
  }

  /**
   * Returns the lowest staleness worth pursuing when {@code lag} updates are made during a push's
   * flight. By {@link #mean(double, int, double, double)}, a target S needs e^((H(n−1) − γ)·lag/S)
   * times the pushes that it needs without delay, and at least 1/(1 − lag/S) times. The floor is
   * where the former reaches e², or the latter 4.
   */
  public static double latencyFloor(int learners, double lag) {
    return lag * Math.max(4.0 / 3, (harmonic(learners - 1) - EULER_MASCHERONI) / 2);
  }

  /** Solves x·e^x = {@code load} for {@code load} = λ·d ≥ 0 (Lambert W). The root is α·d. */
  static double spreadExponent(double load) {
    // Newton's method, started above the root.
    double x = StrictMath.log1p(load);
    for (int i = 0; i < NEWTON_STEPS; i++) {
      x -= (x - load * StrictMath.exp(-x)) / (1 + x);
    }
    return x;
  }

  /**
   * Returns E[S] = r·(n−1)/λ, in updates, for pushes that carry only the sender's version. Without
   * relaying, λ must grow like n.
   */
  public static double meanFirstHand(double updateRate, int learners, double gossipRate) {
    return learners == 1 ? 0 : updateRate * (learners - 1) / gossipRate;
  }

  /** E[max over holders j of S] = r·2(n−1)·H(n−1)/(n·λ), in updates. */
  public static double worstHolder(double updateRate, int learners, double gossipRate) {
    return mean(updateRate, learners, gossipRate) * 2 * (learners - 1) / learners;
  }

  /** E[min over holders j of S] = r/λ, in updates, whatever n. */
  public static double freshestHolder(double updateRate, double gossipRate) {
    return updateRate / gossipRate;
  }

  /** Returns the λ at which E[S] equals {@code staleness}; 0 for a single learner. */
  public static double requiredGossipRate(double updateRate, int learners, double staleness) {
    return learners == 1 ? 0 : updateRate * harmonic(learners - 1) / staleness;
  }

  /**
   * Var(T) = (1/(n−1))·Σ_m [(Σ_{k≤m} 1/a_k)² + Σ_{k≤m} 1/a_k²] − E[T]², in units of time squared;
   * tends to π²/(2λ²). Costs O(n).
   */
  public static double timeVariance(int learners, double gossipRate) {
    double mean = 0;
    double meanOfSquares = 0;
    double passed = 0;
    double passedVariance = 0;
    for (int k = 1; k < learners; k++) {
      double hold = 1 / growthRate(k, learners, gossipRate);
      passed += hold;
      passedVariance += hold * hold;
      mean += passed / (learners - 1);
      meanOfSquares += (passed * passed + passedVariance) / (learners - 1);
    }
    return meanOfSquares - mean * mean;
  }

  /** Var(S) = r·E[T] + r²·Var(T), for Poisson updates. Costs O(n). */
  public static double variance(double updateRate, int learners, double gossipRate) {
    return mean(updateRate, learners, gossipRate)
        + updateRate * updateRate * timeVariance(learners, gossipRate);
  }

  /**
   * P(S = 0) = (1/(n−1))·Σ_m Π_{k≤m} a_k/(a_k + r), for Poisson updates: the share of pairs that
   * are up to date. Costs O(n).
   */
  public static double probabilityFresh(double updateRate, int learners, double gossipRate) {
    double sum = 0;
    double product = 1;
    for (int k = 1; k < learners; k++) {
      double growth = growthRate(k, learners, gossipRate);
      product *= growth / (growth + updateRate);
      sum += product;
    }
    return learners == 1 ? 1 : sum / (learners - 1);
  }

  /**
   * Returns P(S = 0), P(S = 1), …, for Poisson updates. While the backward set grows from k to k +
   * 1 learners, the origin makes j updates with probability p·(1−p)^j, where p = a_k/(a_k + r). S
   * is the sum of the first m such counts, with m uniform. Costs O(n·{@code length}).
   *
   * @param length the number of probabilities to return
   */
  public static double[] distribution(
      double updateRate, int learners, double gossipRate, int length) {
    double[] mean = new double[length];
    double[] passed = new double[length];
    passed[0] = 1;
    for (int k = 1; k < learners; k++) {
      double growth = growthRate(k, learners, gossipRate);
      double p = growth / (growth + updateRate);
      for (int s = 0; s < length; s++) {
        passed[s] = p * passed[s] + (s == 0 ? 0 : (1 - p) * passed[s - 1]);
        mean[s] += passed[s] / (learners - 1);
      }
    }
    return mean;
  }

  private static double growthRate(int reached, int learners, double gossipRate) {
    return gossipRate * reached * (learners - reached) / (learners - 1);
  }
}
