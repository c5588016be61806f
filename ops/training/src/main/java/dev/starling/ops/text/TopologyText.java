package dev.starling.ops.text;

import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.precise;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.summary.NumberFormats;
import dev.starling.topology.ChangingTopology;
import dev.starling.topology.EdgeRates;
import dev.starling.topology.GraphFacts;
import dev.starling.topology.GraphFacts.Span;
import dev.starling.topology.Topology;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Formats the properties of a topology as text or JSON. Stateless. */
public final class TopologyText {
  /** Consensus threshold: the remaining fraction of the spread around the mean. */
  private static final double MILLIONTH = 1e-6;

  /** Larger fractions round to 100.0 %. */
  private static final double NEARLY_ALL = 0.9995;

  private TopologyText() {}

  /** Returns one line for each available topology. */
  public static String list(Map<String, String> forms) {
    int width = forms.keySet().stream().mapToInt(String::length).max().orElse(0);
    StringBuilder text = new StringBuilder();
    forms.forEach((form, meaning) ->
        text.append(String.format(Locale.ROOT, "%-" + (width + 2) + "s%s%n", form, meaning)));
    return text.toString();
  }

  /** Returns the description as newline-terminated lines. */
  public static String of(
      String name, Topology graph, GraphFacts facts, Optional<StalenessForecast> forecast) {
    int learners = graph.size();
    FactList lines = new FactList();
    lines.put("graph", name + ", " + NumberFormats.learners(learners));
    if (graph instanceof ChangingTopology changing && changing.followsTime()) {
      lines.topic("neighbours");
      lines.add("%s each at a time, %s in all", span(facts.reads()), span(facts.peers()));
      lines.put("edges", edges(facts));
      lines.put("changes", "%d graphs by time, of which the last stays".formatted(facts.period()));
      return lines.text();
    }
    boolean isPlain = facts.period() == 1 && facts.reads().equals(facts.peers());
    lines.topic("neighbours");
    lines.add(
        isPlain ? "%s each" : "%2$s each per synchronous round, %1$s when asynchronous",
        span(facts.peers()),
        span(facts.reads()));
    lines.put("edges", edges(facts));
    lines.put("rounds", rounds(facts.period()));
    lines.put("exact mean", exact(facts));
    if (facts.exactAfter() == 0) {
      lines.put("spread", spread(facts));
    }
    lines.topic("staleness");
    if (forecast.isPresent()) {
      addStaleness(forecast.get(), lines);
    } else if (graph.changes()) {
      lines.add("not predicted on a graph that changes");
    } else if (learners > 1) {
      lines.add("not predicted above %,d edges", EdgeRates.MAX_EDGES);
    }
    return lines.text();
  }

  private static String edges(GraphFacts facts) {
    String weights = facts.isSymmetric() ? "symmetric weights" : "asymmetric weights";
    return (facts.isDirected() ? "directed; " : "undirected, with " + weights + "; ")
        + (facts.keepsMean()
            ? "doubly stochastic (preserves the mean model)"
            : "does not preserve the mean model");
  }

  private static void addStaleness(StalenessForecast forecast, FactList lines) {
    double error = forecast.relativeError();
    lines.add(
        "%s·r/λ updates at update rate r and gossip rate λ (%s)",
        precise(forecast.atEqualRates()), error == 0 ? "exact" : "sampled, ± " + share(error));
    lines.topic("gossip rate");
    lines.add(
        "λ = %s per second for a mean staleness of %s at r = %s per second",
        precise(forecast.requiredGossipRate()),
        compact(forecast.target()),
        compact(forecast.updateRate()));
  }

  private static String span(Span span) {
    return span.least() == span.most()
        ? count(span.least())
        : count(span.least()) + " to " + count(span.most());
  }

  private static String rounds(int period) {
    return switch (period) {
      case 0 -> "a new random graph in each round";
      case 1 -> "static graph";
      default -> "periodic, with period " + period;
    };
  }

  private static String exact(GraphFacts facts) {
    if (facts.exactAfter() == 0) {
      return "never";
    }
    return "after "
        + NumberFormats.counted(facts.exactAfter(), "round")
        + (facts.vectors() == 1 ? "" : ", with two vectors per learner");
  }

  private static String spread(GraphFacts facts) {
    if (Double.isNaN(facts.rho())) {
      return "not computed within the time limit: too many learners, or mixing is too slow";
    }
    int rounds = Math.max(1, facts.period());
    double turns = Math.ceil(StrictMath.log(MILLIONTH) / StrictMath.log(facts.rho()));
    String left =
        facts.rho() > NEARLY_ALL
            ? "nearly all"
            : (facts.period() == 0 ? "on average " : "at most ") + share(facts.rho());
    return "%s remains after %s (spectral gap %s); a millionth after about %s"
        .formatted(
            left,
            rounds == 1 ? "a round" : rounds + " rounds",
            compact(1 - facts.rho()),
            count((long) (turns * rounds)));
  }

  /** Returns one JSON object, omitting values that are unknown or do not apply. */
  public static String json(
      String name, int learners, GraphFacts facts, Optional<StalenessForecast> forecast) {
    ObjectNode root = new ObjectMapper().createObjectNode();
    root.put("topology", name);
    root.put("learners", learners);
    put(root.putObject("neighbours"), facts.peers());
    put(root.putObject("neighboursInARound"), facts.reads());
    root.put("directed", facts.isDirected());
    root.put("symmetric", facts.isSymmetric());
    root.put("keepsMean", facts.keepsMean());
    if (facts.period() > 0) {
      root.put("period", facts.period());
    }
    if (facts.exactAfter() > 0) {
      root.put("exactAfterRounds", facts.exactAfter());
      root.put("vectors", facts.vectors());
    }
    if (!Double.isNaN(facts.rho())) {
      root.put("rho", facts.rho());
      root.put("spectralGap", 1 - facts.rho());
    }
    forecast.ifPresent(each ->
        root.putObject("staleness")
            .put("atEqualRates", each.atEqualRates())
            .put("relativeError", each.relativeError())
            .put("target", each.target())
            .put("updateRate", each.updateRate())
            .put("requiredGossipRate", each.requiredGossipRate()));
    return root.toString();
  }

  private static void put(ObjectNode node, Span span) {
    node.put("min", span.least());
    node.put("max", span.most());
  }
}
