package dev.starling.ops.text;

import dev.starling.gossiprate.StalenessLaw;
import dev.starling.topology.EdgeRates;
import dev.starling.topology.GraphStaleness;
import dev.starling.topology.Topology;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The staleness of push gossip on a graph whose learners all have the same rates.
 *
 * @param atEqualRates mean staleness in updates at one push per update; it is proportional to r/λ
 * @param relativeError standard error of that mean, divided by the mean; 0 if it is exact
 * @param target the wanted mean staleness in updates, above 0
 * @param updateRate r, in updates per second and learner, above 0
 */
public record StalenessForecast(
    double atEqualRates, double relativeError, double target, double updateRate) {

  /** Returns the forecast; empty for one learner, or if the graph has too many edges. */
  public static Optional<StalenessForecast> of(
      Topology graph, long seed, double target, double updateRate) {
    if (graph.size() < 2) {
      return Optional.empty();
    }
    if (graph.isComplete()) {
      double mean = StalenessLaw.mean(1, graph.size(), 1);
      return Optional.of(new StalenessForecast(mean, 0, target, updateRate));
    }
    int[] origins = IntStream.range(0, graph.size()).toArray();
    return EdgeRates.of(graph, EdgeRates.Direction.PUSH, learner -> 1)
        .map(rates -> GraphStaleness.of(rates, origins, learner -> 1, seed))
        .map(unit -> new StalenessForecast(unit.mean(), unit.relativeError(), target, updateRate));
  }

  /** Returns the λ that meets the target, in pushes per second and learner. */
  double requiredGossipRate() {
    return updateRate * atEqualRates / target;
  }
}
