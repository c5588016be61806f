package dev.starling.algorithm;

import dev.starling.check.Check;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.SpectralGap;
import dev.starling.topology.Topology;
import java.util.Locale;

/** An algorithm's requirement on the communication graph and its mixing matrix W. */
public enum GraphRequirement {
  ANY("any graph"),
  /** The algorithm averages globally or samples its own graph. */
  UNUSED("nothing of the graph"),
  /** W is doubly stochastic. */
  DOUBLY_STOCHASTIC("a doubly stochastic graph"),
  /** W is symmetric and the same in every round. */
  SYMMETRIC("a static undirected graph"),
  /** {@link #SYMMETRIC}, with all eigenvalues above −1/3. */
  NO_LOW_EIGENVALUE("a static graph with λ_min above −1/3"),
  /** The algorithm stores a vector for each neighbour. */
  BOUNDED_DEGREE("at most " + GraphRequirement.MAX_DEGREE + " neighbours each"),
  /** Both {@link #BOUNDED_DEGREE} and {@link #SYMMETRIC}. */
  BOUNDED_SYMMETRIC("at most " + GraphRequirement.MAX_DEGREE + " neighbours each, both ways"),
  COMPLETE("the complete graph");

  /** The maximum degree for algorithms that store one model per neighbour. */
  public static final int MAX_DEGREE = 64;

  /** −1/3 with a margin, since convergence is too slow next to the limit. */
  private static final double MIN_EIGENVALUE = -1.0 / 3 + 1e-4;

  private static final String NOT_STATIC = "this one is time-varying or directed; ";

  private final String text;

  GraphRequirement(String text) {
    this.text = text;
  }

  /**
   * Validates a graph against this requirement.
   *
   * @param subject the algorithm or key that has this requirement, for the message
   * @throws IllegalArgumentException with the reason and a graph that would fit
   */
  public void check(Topology graph, String subject) {
    String violation = graph.size() == 1 ? "" : violation(graph);
    Check.argument(violation.isEmpty(), "%s needs %s, and %s", subject, text, violation);
  }

  /** Returns what is wrong with the graph; empty if nothing is. */
  private String violation(Topology graph) {
    return switch (this) {
      case ANY, UNUSED -> "";
      case COMPLETE -> graph.isComplete() ? "" : "this is another";
      case DOUBLY_STOCHASTIC ->
          graph.rounds().keepsMean()
              ? ""
              : "on this one learners with many out-neighbours would get more weight; ring,"
                  + " exponential or base-graph would do";
      case SYMMETRIC -> isStatic(graph.rounds()) ? "" : NOT_STATIC + "ring or torus would do";
      case NO_LOW_EIGENVALUE -> lowEigenvalue(graph.rounds());
      case BOUNDED_DEGREE -> highDegree(graph);
      case BOUNDED_SYMMETRIC -> {
        String highDegree = highDegree(graph);
        yield !highDegree.isEmpty() || isStatic(graph.rounds())
            ? highDegree
            : NOT_STATIC + "ring or random-regular:6 would do";
      }
    };
  }

  private static boolean isStatic(MixingRounds graph) {
    return graph.isSymmetric() && graph.period() == 1;
  }

  private static String highDegree(Topology graph) {
    for (int learner = 0; learner < graph.size(); learner++) {
      if (graph.degree(learner) > MAX_DEGREE) {
        return "on this one learner %d has %,d; exponential or random-regular:6 would do"
            .formatted(learner, graph.degree(learner));
      }
    }
    return "";
  }

  private static String lowEigenvalue(MixingRounds graph) {
    if (!isStatic(graph)) {
      return NOT_STATIC + "a ring of odd length would do";
    }
    double lowest = SpectralGap.lowest(graph);
    return lowest > MIN_EIGENVALUE
        ? ""
        : String.format(
            Locale.ROOT,
            "this one has λ_min = %.3f, with which it would diverge; exact-diffusion would do",
            lowest);
  }

  @Override
  public String toString() {
    return text;
  }
}
