package dev.starling.sim.staleness;

/**
 * Closed-form staleness of schemes in which a transmission refreshes only one origin's version (our
 * derivation in the model of Mitra and Ulukus, arXiv 2404.19749).
 *
 * <p>Consider n learners on the complete graph, each making Poisson updates at rate r and
 * transmitting at mean rate λ. Whether each learner sends only its own updates ({@link
 * Scheme#OWN_MODEL}) or the holders of the latest update share all capacity until the next one
 * ({@link Scheme#FRESHEST}), the number of i's updates that j lacks is geometric:
 *
 * <pre>  P(S = s) = p·(1−p)^s,   p = λ/(λ + r·(n−1)),   E[S] = r·(n−1)/λ</pre>
 *
 * <p>So λ must grow like n to keep S bounded. No scheme that refreshes q origins per transmission
 * can beat E[S] = (r·(n−1)/(q·λ) − 1)/2. At n = 100, r = 1 and λ = ln 100 the mean staleness is
 * 21.50, nineteen times that of uniform gossip. Pure.
 */
public final class OpportunisticLaw {

  private OpportunisticLaw() {}

  /** Returns E[S] = r·(n−1)/λ, in updates. */
  public static double mean(double updateRate, int learners, double gossipRate) {
    return updateRate * (learners - 1) / gossipRate;
  }

  /** Returns Var(S) = E[S]·(1 + E[S]). */
  public static double variance(double updateRate, int learners, double gossipRate) {
    double mean = mean(updateRate, learners, gossipRate);
    return mean * (1 + mean);
  }

  /** Returns P(S = 0) = λ/(λ + r·(n−1)). */
  public static double probabilityFresh(double updateRate, int learners, double gossipRate) {
    return gossipRate / (gossipRate + updateRate * (learners - 1));
  }
}
