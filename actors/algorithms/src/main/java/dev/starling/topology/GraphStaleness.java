package dev.starling.topology;

import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * The predicted steady-state staleness of Poisson gossip without delay, on any static graph.
 *
 * <p>Let r be the origin's update rate, and λ_i(S) the rate from learner i into the set S. The
 * staleness of the freshest member of S is 0 if S holds the origin, and otherwise
 *
 * <pre>  v(S) = (r + Σ λ_i(S)·v(S ∪ {i})) / Σ λ_i(S),     summed over i outside S</pre>
 *
 * <p>The method is that of Yates, "The Age of Gossip in Networks" (arXiv 2102.02893), whose source
 * stands outside the network. Equivalently, v({j}) = r·E[T], where T is the shortest path from the
 * origin to j if each edge has an exponential length with the edge's rate ("Age of gossip from
 * connective properties via first passage percolation", arXiv 2409.12710). {@link ExactPassage}
 * solves small graphs, and {@link PassageSampler} samples the others. With equal rates, a ring has
 * r·n/(2λ) and a star r·(n−1)/λ.
 *
 * @param mean staleness in updates, over all pairs of a given origin and another learner
 * @param age E[T] over the same pairs, in the rates' unit of time
 * @param relativeError standard error of the mean, divided by the mean; 0 if the mean is exact
 */
public record GraphStaleness(double mean, double age, double relativeError) {
  /** The relative standard error at which sampling ends. */
  private static final double PRECISION = 0.003;

  /** Fewer samples say too little about their own error. */
  private static final int MIN_SAMPLES_FOR_ERROR = 200;

  /** The edges that all samples together may visit, unless that leaves under MIN_SAMPLES. */
  private static final int EDGE_BUDGET = 4_000_000;

  private static final int MIN_SAMPLES = 8;

  /**
   * Above this relative error, sampling may take ten times the budget. Passage times vary most
   * where a few edges connect dense parts.
   */
  private static final double COARSE = 0.01;

  /**
   * Predicts the staleness. Equal arguments give equal results.
   *
   * @param rates of a strongly connected graph with at least two learners
   * @param origins the learners whose updates count, at least one
   * @param updateRate by learner, above 0; the updates may follow any stationary process
   */
  public static GraphStaleness of(
      EdgeRates rates, int[] origins, IntToDoubleFunction updateRate, long seed) {
    return rates.learners() <= ExactPassage.MAX_LEARNERS
        ? exact(rates, origins, updateRate)
        : sampled(rates, origins, updateRate, seed);
  }

  private static GraphStaleness exact(
      EdgeRates rates, int[] origins, IntToDoubleFunction updateRate) {
    double[] times = ExactPassage.meanTimes(rates);
    double mean = 0;
    double age = 0;
    for (int origin : origins) {
      mean += updateRate.applyAsDouble(origin) * times[origin] / origins.length;
      age += times[origin] / origins.length;
    }
    return new GraphStaleness(mean, age, 0);
  }

  /**
   * Takes the origins in turn. The mean is a ratio estimate, so that it does not depend on whether
   * fast or slow origins were sampled more often.
   */
  static GraphStaleness sampled(
      EdgeRates rates, int[] origins, IntToDoubleFunction updateRate, long seed) {
    RandomStream random = RandomStream.named(seed, "passage-times", 0);
    int[] order = origins.clone();
    random.shuffle(order);
    PassageSampler sampler = new PassageSampler(rates, random);
    int minSamples = Math.max(MIN_SAMPLES_FOR_ERROR, order.length);
    int maxSamples = Math.max(MIN_SAMPLES, EDGE_BUDGET / rates.edges());
    Samples samples = new Samples();
    while (samples.count < maxSamples
        ? samples.count < minSamples || samples.relativeError() > PRECISION
        : samples.count < 10 * EDGE_BUDGET / rates.edges() && samples.relativeError() > COARSE) {
      int origin = order[samples.count % order.length];
      samples.add(sampler.meanTime(origin), updateRate.applyAsDouble(origin));
    }
    double meanRate = Arrays.stream(origins).mapToDouble(updateRate).average().orElseThrow();
    return new GraphStaleness(
        meanRate * samples.weightedMean(), samples.times / samples.count, samples.relativeError());
  }

  /** Sums of passage times T with weights w. */
  private static final class Samples {
    private int count;
    private double times;
    private double weights;
    private double weightedTimes;

    /** Σ w², Σ w²·T and Σ w²·T². */
    private final double[] moments = new double[3];

    void add(double time, double weight) {
      count++;
      times += time;
      weights += weight;
      weightedTimes += weight * time;
      moments[0] += weight * weight;
      moments[1] += weight * weight * time;
      moments[2] += weight * weight * time * time;
    }

    double weightedMean() {
      return weightedTimes / weights;
    }

    /** Returns √(Σ w²·(T − mean)²) / Σ w·T. */
    double relativeError() {
      double mean = weightedMean();
      double squares = moments[2] - 2 * mean * moments[1] + mean * mean * moments[0];
      return Math.sqrt(Math.max(0, squares)) / weightedTimes;
    }
  }
}
