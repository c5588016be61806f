package dev.starling.config;

import static dev.starling.keys.Keys.ALGORITHM;
import static dev.starling.keys.Keys.CAPACITY;
import static dev.starling.keys.Keys.CLOCK;
import static dev.starling.keys.Keys.DP_EPSILON;
import static dev.starling.keys.Keys.LEARNERS;
import static dev.starling.keys.Keys.MIXING;
import static dev.starling.keys.Keys.NETWORK_BANDWIDTH;
import static dev.starling.keys.Keys.PLACEMENT;
import static dev.starling.keys.Keys.PROTOCOL;
import static dev.starling.keys.Keys.SOURCE;
import static dev.starling.keys.Keys.SPLIT;
import static dev.starling.keys.Keys.STAGES;
import static dev.starling.keys.Keys.TOPOLOGY;
import static dev.starling.keys.Keys.WEIGHT;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.config.Resolver.Inputs;
import dev.starling.keys.Key;
import java.util.stream.Stream;

/** Decides which runs use {@code primal-gossip}, independently of their number of learners. */
final class PrimalRules {
  /** The keys that {@link #applies} reads. */
  static final Key<?>[] KEYS = {
    ALGORITHM,
    LEARNERS,
    SOURCE,
    SPLIT,
    PLACEMENT,
    CLOCK,
    DP_EPSILON,
    TOPOLOGY,
    STAGES,
    CAPACITY,
    PROTOCOL,
    MIXING,
    WEIGHT,
    NETWORK_BANDWIDTH
  };

  /** One learner fits fewer training rows within a default run, so more speed only overfits. */
  private static final int MIN_ROWS = 10_000;

  private PrimalRules() {}

  /** Returns whether a run of two or more learners uses the algorithm, by name or by default. */
  static boolean applies(Inputs in) {
    // A single learner gets plain gossip by default, and stating that must change nothing.
    if (in.stated(ALGORITHM).isPresent()
        && !(in.is(ALGORITHM, AlgorithmSettings.GOSSIP.name()) && in.is(LEARNERS, 1))) {
      return isChosen(in);
    }
    return in.sites().isEmpty()
        && in.is(PLACEMENT, "shared")
        && in.is(SPLIT, "iid")
        && in.is(CLOCK, "natural")
        && Stream.of(DP_EPSILON, TOPOLOGY, STAGES, CAPACITY, PROTOCOL, MIXING, WEIGHT)
            .allMatch(in::isDefault)
        // Simulated links of single learners have no controller, which fits gossip to the link.
        && in.isDefault(NETWORK_BANDWIDTH)
        && !in.statesSettingOf(AlgorithmSettings.ANCHORED_GOSSIP)
        && in.data().trainingRows().orElse(0) >= MIN_ROWS;
  }

  /** Returns whether the run's algorithm, stated or derived, is {@code primal-gossip}. */
  static boolean isChosen(Inputs in) {
    return in.algorithm().name().equals(AlgorithmSettings.PRIMAL_GOSSIP);
  }
}
