package dev.starling.sim.staleness;

import dev.starling.gossiprate.StalenessLaw;
import dev.starling.topology.EdgeRates;
import dev.starling.topology.GraphStaleness;
import dev.starling.version.Origins;
import java.util.function.IntToDoubleFunction;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The predictions that apply to an experiment. An origin's staleness is proportional to its update
 * rate, so with unequal rates the means use the rates of the tracked origins.
 *
 * @param kind whether the predictions are exact, estimates or bounds
 * @param figures the predictions; NaN where there is none
 */
public record StalenessTheory(Kind kind, StalenessFigures figures) {
  /** Each seed samples anew, so the mean over ten seeds has an error below 1 %. */
  private static final double MAX_SAMPLING_ERROR = 0.03;

  /** How a prediction relates to a measurement. */
  public enum Kind {
    /** Prediction and measurement agree within the sampling error. */
    EXACT,
    /**
     * The prediction is approximate: measurements are a few percent lower with shifted gossip
     * clocks, and a few percent higher with a hop delay. A large graph may allow only few samples.
     */
    ESTIMATE,
    /** The prediction is an upper bound: unequal gossip rates are replaced by the lowest. */
    UPPER_BOUND,
    /** There is no prediction. */
    NONE
  }

  static StalenessTheory of(
      StalenessExperiment experiment, Origins origins, double[] updateRates, double[] gossipRates) {
    if (experiment.learners() == 1) {
      return new StalenessTheory(Kind.EXACT, StalenessFigures.ALONE);
    }
    if (!experiment.isComplete()) {
      return onGraph(experiment, origins, updateRates, gossipRates);
    }
    double updateRate = 0;
    double ownModelMean = 0;
    for (int column = 0; column < origins.count(); column++) {
      int origin = origins.learnerAt(column);
      double frequency = experiment.updates().frequency(updateRates[origin]);
      updateRate += frequency / origins.count();
      ownModelMean +=
          OpportunisticLaw.mean(frequency, experiment.learners(), gossipRates[origin])
              / origins.count();
    }
    return switch (experiment.scheme()) {
      case PUSH, PULL, EXCHANGE -> uniform(experiment, updateRate);
      case OWN_MODEL -> ownModel(experiment, ownModelMean);
      case FRESHEST, LAST_UPDATER ->
          opportunistic(experiment, StatUtils.sum(gossipRates) / gossipRates.length);
    };
  }

  /**
   * Returns the predicted mean age, or an upper estimate, from which the burn-in and the sampling
   * interval are derived. NaN for a graph without a prediction.
   */
  static double ageScale(StalenessExperiment experiment) {
    int learners = experiment.learners();
    if (learners == 1) {
      return 1;
    }
    if (!experiment.isComplete()) {
      return onGraph(
              experiment, experiment.origins(), experiment.updateRates(), experiment.gossipRates())
          .figures()
          .ageMean();
    }
    double rate = leastGossipRate(experiment);
    if (experiment.scheme().movesOneOrigin()) {
      return OpportunisticLaw.mean(1, learners, rate) + experiment.hopDelay();
    }
    double age = StalenessLaw.mean(1, learners, rate);
    return experiment.hopDelay() == 0
        ? age
        : Math.max(age, HopDelayLaw.ageEstimate(learners, rate, experiment.hopDelay()));
  }

  private static StalenessTheory onGraph(
      StalenessExperiment experiment, Origins origins, double[] updateRates, double[] gossipRates) {
    if (!hasGraphTheory(experiment.scheme(), experiment.gossip(), experiment.hopDelay())) {
      return none();
    }
    EdgeRates.Direction direction =
        switch (experiment.scheme()) {
          case PULL -> EdgeRates.Direction.PULL;
          case EXCHANGE -> EdgeRates.Direction.EXCHANGE;
          default -> EdgeRates.Direction.PUSH;
        };
    IntToDoubleFunction updateRate = id -> experiment.updates().frequency(updateRates[id]);
    return EdgeRates.of(experiment.graph(), direction, id -> gossipRates[id])
        .map(rates -> GraphStaleness.of(rates, origins.toArray(), updateRate, experiment.seed()))
        .map(graph ->
            new StalenessTheory(
                graph.relativeError() > MAX_SAMPLING_ERROR ? Kind.ESTIMATE : Kind.EXACT,
                means(graph.mean(), graph.age())))
        .orElseGet(StalenessTheory::none);
  }

  /** Returns whether the assumptions of {@link GraphStaleness} hold. */
  static boolean hasGraphTheory(Scheme scheme, RenewalLaw gossip, double hopDelay) {
    boolean relaysAll = !scheme.isOpportunistic() && !scheme.movesOneOrigin();
    return relaysAll && gossip.isPoisson() && hopDelay == 0;
  }

  private static StalenessTheory uniform(StalenessExperiment experiment, double updateRate) {
    int n = experiment.learners();
    double rate = leastGossipRate(experiment);
    boolean equal = experiment.gossip().rate().isEqual();
    boolean shifted = experiment.gossip().shift() > 0;
    if (experiment.hopDelay() > 0) {
      double age = HopDelayLaw.ageEstimate(n, rate, experiment.hopDelay());
      double silence = StalenessLaw.harmonic(n) / rate;
      return shifted || !equal
          ? none()
          : new StalenessTheory(Kind.ESTIMATE, means(updateRate * age, age).withSilence(silence));
    }
    double mean = StalenessLaw.mean(updateRate, n, rate);
    double age = StalenessLaw.mean(1, n, rate);
    if (shifted) {
      return equal ? new StalenessTheory(Kind.ESTIMATE, means(mean, age)) : none();
    }
    double worst = StalenessLaw.worstHolder(updateRate, n, rate);
    if (!equal) {
      return new StalenessTheory(Kind.UPPER_BOUND, means(mean, age).withWorstHolder(worst));
    }
    boolean poisson = experiment.updates().isPoisson() && experiment.updates().rate().isEqual();
    return new StalenessTheory(
        Kind.EXACT,
        new StalenessFigures(
            mean,
            poisson ? StalenessLaw.variance(updateRate, n, rate) : Double.NaN,
            poisson ? StalenessLaw.probabilityFresh(updateRate, n, rate) : Double.NaN,
            worst,
            StalenessLaw.freshestHolder(updateRate, rate),
            age,
            StalenessLaw.timeVariance(n, rate),
            StalenessLaw.harmonic(n) / rate));
  }

  private static StalenessTheory ownModel(StalenessExperiment experiment, double mean) {
    if (!experiment.gossip().isPoisson() || experiment.hopDelay() > 0) {
      return none();
    }
    if (!experiment.gossip().rate().isEqual()) {
      return new StalenessTheory(Kind.EXACT, StalenessFigures.UNKNOWN.withMean(mean));
    }
    int n = experiment.learners();
    double rate = experiment.gossip().rate().first();
    double age = OpportunisticLaw.mean(1, n, rate);
    boolean poisson = experiment.updates().isPoisson() && experiment.updates().rate().isEqual();
    // The ages of the n−1 holders are independent exponentials here.
    return new StalenessTheory(
        Kind.EXACT,
        new StalenessFigures(
            mean,
            poisson ? mean * (1 + mean) : Double.NaN,
            poisson ? 1 / (1 + mean) : Double.NaN,
            mean * StalenessLaw.harmonic(n - 1),
            mean / (n - 1),
            age,
            age * age,
            StalenessLaw.harmonic(n) / rate));
  }

  private static StalenessTheory opportunistic(StalenessExperiment experiment, double gossipRate) {
    RenewalLaw updates = experiment.updates();
    if (!updates.isPoisson() || !updates.rate().isEqual()) {
      return none();
    }
    int n = experiment.learners();
    double updateRate = updates.rate().first();
    if (experiment.scheme() == Scheme.LAST_UPDATER) {
      double mean = StalenessLaw.mean(updateRate, n, gossipRate);
      return new StalenessTheory(Kind.EXACT, StalenessFigures.UNKNOWN.withMean(mean));
    }
    return new StalenessTheory(
        Kind.EXACT,
        StalenessFigures.UNKNOWN
            .withMean(OpportunisticLaw.mean(updateRate, n, gossipRate))
            .withVariance(OpportunisticLaw.variance(updateRate, n, gossipRate))
            .withFresh(OpportunisticLaw.probabilityFresh(updateRate, n, gossipRate)));
  }

  /** Returns the lowest per-learner transmission rate, counting both directions of an exchange. */
  private static double leastGossipRate(StalenessExperiment experiment) {
    RenewalLaw gossip = experiment.gossip();
    return gossip.frequency(gossip.rate().least()) * experiment.scheme().modelsPerTick();
  }

  private static StalenessFigures means(double mean, double age) {
    return StalenessFigures.UNKNOWN.withMean(mean).withAgeMean(age);
  }

  private static StalenessTheory none() {
    return new StalenessTheory(Kind.NONE, StalenessFigures.UNKNOWN);
  }
}
