package dev.starling.sim.staleness;

import dev.starling.random.RandomStream;

/**
 * Samples the exact staleness distribution under uniform push gossip with Poisson updates, one pair
 * at a time and without simulation (our derivation in the model of Mitra and Ulukus, arXiv
 * 2404.19749). Going backwards in time from holder j, the set of learners whose information could
 * have reached j grows from k to k + 1 members at rate a_k = λ·k·(n−k)/(n−1). Origin i is the m-th
 * to join, with m uniform on 1 … n−1, hence
 *
 * <pre>  T = Σ_{k≤m} Exp(a_k),    S ~ Poisson(r·T)</pre>
 *
 * <p>A sample costs O(n) time and O(1) memory, whereas simulating a million learners moves
 * gigabytes. Not thread-safe.
 */
public final class ExactSampler {
  private final int learners;
  private final double updateRate;
  private final double gossipRate;
  private final RandomStream random;
  private double age;

  /**
   * @param updateRate r, above 0 per time unit
   * @param learners n, at least 2
   * @param gossipRate λ, above 0 per time unit
   */
  public ExactSampler(double updateRate, int learners, double gossipRate, RandomStream random) {
    if (learners < 2) {
      throw new IllegalArgumentException("staleness needs 2 learners or more, were " + learners);
    }
    this.learners = learners;
    this.updateRate = RateProfile.equal(updateRate).first();
    this.gossipRate = RateProfile.equal(gossipRate).first();
    this.random = random;
  }

  /** Samples the staleness S of a pair, in updates. */
  public long nextStaleness() {
    nextAge();
    // Count the events of a unit-rate Poisson process in time r·T.
    double left = updateRate * age - ExponentialLaw.next(random);
    long updates = 0;
    while (left > 0) {
      updates++;
      left -= ExponentialLaw.next(random);
    }
    return updates;
  }

  /** Samples the age T of a pair, in time units. */
  public double nextAge() {
    int newcomers = 1 + random.nextInt(learners - 1);
    double sum = 0;
    for (int k = 1; k <= newcomers; k++) {
      sum += ExponentialLaw.next(random) / ((double) k * (learners - k));
    }
    age = sum * (learners - 1) / gossipRate;
    return age;
  }

  /** Returns the age T of the last sampled pair, in time units. */
  public double lastAge() {
    return age;
  }
}
