package dev.starling.run;

import dev.starling.topology.EdgeRates;
import dev.starling.topology.GraphStaleness;
import dev.starling.topology.Topology;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The {@link GraphStaleness} of a run's graph, for a mean of one update and one mixed model per
 * learner and second. Staleness is proportional to r/λ, so one computation serves all rates. It can
 * take a second, and is therefore made on first use. Thread-safe.
 */
final class GraphLaw {
  private static final GraphStaleness UNKNOWN =
      new GraphStaleness(Double.NaN, Double.NaN, Double.NaN);

  private final RunDescription run;

  /** Null until it is computed. */
  private GraphStaleness atUnitRates;

  GraphLaw(RunDescription run) {
    this.run = run;
  }

  /** Returns the prediction, whose values are NaN if the run does not meet its assumptions. */
  synchronized GraphStaleness atUnitRates() {
    if (atUnitRates == null) {
      atUnitRates =
          applies()
              ? graph().filter(graph -> !graph.changes()).flatMap(this::predict).orElse(UNKNOWN)
              : UNKNOWN;
    }
    return atUnitRates;
  }

  private boolean applies() {
    boolean losesUnevenly = run.faults().loss() > 0 && !run.faults().links().isEmpty();
    return run.learners() > 1
        && !run.gossip().isByUpdates()
        && !run.gossip().isOpportunistic()
        && !losesUnevenly;
  }

  private Optional<Topology> graph() {
    try {
      return Optional.of(NamedTopology.open(run.topology(), run.learners(), run.seed()));
    } catch (IllegalArgumentException | UncheckedIOException unreadable) {
      // An edge file may have gone since the learners read it, which must not cost the results.
      return Optional.empty();
    }
  }

  private Optional<GraphStaleness> predict(Topology graph) {
    int learners = run.learners();
    double meanSpeed =
        IntStream.range(0, learners)
            .mapToDouble(id -> run.clock().speedOf(id, learners))
            .average()
            .orElseThrow();
    IntToDoubleFunction speed = id -> run.clock().speedOf(id, learners) / meanSpeed;
    // Gossip rates are equal even under a target, because they follow the mean update rate.
    Optional<EdgeRates> rates =
        run.gossip().isExchange()
            ? EdgeRates.of(graph, EdgeRates.Direction.EXCHANGE, id -> 0.5)
            : EdgeRates.of(graph, EdgeRates.Direction.PUSH, id -> 1);
    int[] origins = RunAssembly.originsOf(run).toArray();
    return rates.map(each -> GraphStaleness.of(each, origins, speed, run.seed()));
  }
}
