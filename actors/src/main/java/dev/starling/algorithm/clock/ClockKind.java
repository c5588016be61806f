package dev.starling.algorithm.clock;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.RoundKind;
import dev.starling.algorithm.RoundKind.Keeps;
import dev.starling.algorithm.SgdOptimizer;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.util.function.Function;

/**
 * One algorithm on own clocks that can be asked for, and what it says of itself.
 *
 * @param name as it is typed
 * @param meaning in a few words
 * @param sent by one learner, in models per update
 * @param keeps whether mixing leaves the mean of all models where it is
 * @param needs what it cannot do without
 * @param usual its numbers where the user gives none
 * @param maker makes it for one learner
 */
public record ClockKind(
    String name,
    String meaning,
    String sent,
    Keeps keeps,
    Need needs,
    AlgorithmSettings usual,
    Function<ClockSetup, ClockAlgorithm> maker) {
  /** Updates from one mixing to the next: what a learner knows of others may be as old. */
  public int gap(AlgorithmSettings settings) {
    try (ClockAlgorithm made = sample(Topologies.parse("complete", 2, 0), settings)) {
      return made.gap();
    }
  }

  /**
   * Refuses a graph or numbers with which the algorithm would not do what it is for.
   *
   * @return this
   * @throws IllegalArgumentException when it does not; the message says why and what would do
   */
  public ClockKind requireFits(Topology graph, AlgorithmSettings settings) {
    requireFits(graph, name, needs);
    if (Compressors.parse(settings.compression()).isPresent()) {
      requireFits(graph, "algorithm.compression", Need.FEW_NEIGHBOURS);
      if (settings.compression().matches("sign|rotated:1")) {
        throw new IllegalArgumentException(
            "algorithm.compression = "
                + settings.compression()
                + " leaves so much out that learners on own clocks mix mostly"
                + " noise; qsgd:4 or top-k:0.05 would do, or --algorithm choco");
      }
    }
    // An algorithm refuses numbers as it is made.
    try (ClockAlgorithm made = sample(graph, settings)) {
      made.requireParts(settings);
    }
    return this;
  }

  static void requireFits(Topology graph, String what, Need needs) {
    String lack = needs.lackOf(graph);
    if (!lack.isEmpty()) {
      throw new IllegalArgumentException(what + " needs " + needs + ", and " + lack);
    }
  }

  /** Whether {@code algorithm.mixing} may name a robust rule. */
  public boolean takesRules() {
    try (ClockAlgorithm made = sample(Topologies.parse("complete", 2, 0), usual)) {
      return made.takesRules();
    }
  }

  /** Whether {@code algorithm.compression} may name a compressor. */
  public boolean canPack() {
    try (ClockAlgorithm made = sample(Topologies.parse("complete", 2, 0), usual)) {
      return made.canPack();
    }
  }

  private ClockAlgorithm sample(Topology graph, AlgorithmSettings settings) {
    return maker.apply(
        new ClockSetup(settings, new SgdOptimizer(0), 1, 0, 0, 0, graph, (learner, version) -> 0));
  }

  /** What an algorithm asks of the graph. */
  public enum Need {
    /** Any graph. */
    NOTHING("any graph"),
    /** It keeps a vector for each neighbour. */
    FEW_NEIGHBOURS("at most " + Need.MOST_NEIGHBOURS + " neighbours each"),
    /** The same, and W is one symmetric matrix. */
    BOTH_WAYS("at most " + Need.MOST_NEIGHBOURS + " neighbours each, both ways"),
    /** Any two may meet. */
    EVERYBODY("the complete graph");

    private static final int MOST_NEIGHBOURS = RoundKind.MOST_NEIGHBOURS;

    private final String text;

    Need(String text) {
      this.text = text;
    }

    /** What is wrong with {@code graph}; empty for nothing. */
    private String lackOf(Topology graph) {
      if (this == NOTHING || this == EVERYBODY) {
        return this == NOTHING || graph.isComplete() ? "" : "this is another";
      }
      for (int learner = 0; learner < graph.size(); learner++) {
        if (graph.degree(learner) > MOST_NEIGHBOURS) {
          return "on this one learner %d has %,d; exponential or random-regular:6 would do"
              .formatted(learner, graph.degree(learner));
        }
      }
      boolean isFixed = graph.rounds().isSymmetric() && graph.rounds().period() == 1;
      return this == FEW_NEIGHBOURS || isFixed
          ? ""
          : "this one changes with the round or has a direction; ring or random-regular:6 would do";
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
