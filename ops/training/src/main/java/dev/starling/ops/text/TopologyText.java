package dev.starling.ops.text;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.starling.summary.NumberFormats;
import dev.starling.topology.EdgeRates;
import dev.starling.topology.GraphFacts;
import dev.starling.topology.GraphFacts.Span;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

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
    forms.forEach(
        (form, meaning) ->
            text.append(String.format(Locale.ROOT, "%-" + (width + 2) + "s%s%n", form, meaning)));
    return text.toString();
  }

  /** Returns the description as newline-terminated lines. */
  public static String of(
      String name, int learners, GraphFacts facts, Optional<StalenessForecast> forecast) {
    SummaryLines lines = new SummaryLines();
    lines.add("graph", "%s, %s", name, NumberFormats.learners(learners));
    boolean isPlain = facts.period() == 1 && facts.reads().equals(facts.peers());
    lines.add(
        "neighbours",
        isPlain ? "%s each" : "%2$s each per synchronous round, %1$s when asynchronous",
        span(facts.peers()),
        span(facts.reads()));
    lines.add(
        "edges",
        "%s; %s",
        facts.isDirected()
            ? "directed"
            : "undirected, with "
                + (facts.isSymmetric() ? "symmetric weights" : "asymmetric weights"),
        facts.keepsMean()
            ? "doubly stochastic (preserves the mean model)"
            : "does not preserve the mean model");
    lines.add("rounds", "%s", rounds(facts.period()));
    lines.add("exact mean", "%s", exact(facts));
    if (facts.exactAfter() == 0) {
      lines.add("spread", "%s", spread(facts));
    }
    if (forecast.isPresent()) {
      addStaleness(forecast.get(), lines);
    } else if (learners > 1) {
      lines.add(
          "staleness", "not predicted above %s edges", NumberFormats.count(EdgeRates.MAX_EDGES));
    }
    return lines.text(true);
  }

  private static void addStaleness(StalenessForecast forecast, SummaryLines lines) {
    lines.add(
        "staleness",
        "%s·r/λ updates at update rate r and gossip rate λ (%s)",
        NumberFormats.precise(forecast.atEqualRates()),
        forecast.relativeError() == 0
            ? "exact"
            : "sampled, ± " + NumberFormats.percent(forecast.relativeError()) + " %");
    lines.add(
        "gossip rate",
        "λ = %s per second for a mean staleness of %s at r = %s per second",
        NumberFormats.precise(forecast.requiredGossipRate()),
        NumberFormats.compact(forecast.target()),
        NumberFormats.compact(forecast.updateRate()));
  }

  private static String span(Span span) {
    return span.least() == span.most()
        ? NumberFormats.count(span.least())
        : NumberFormats.count(span.least()) + " to " + NumberFormats.count(span.most());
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
        + facts.exactAfter()
        + (facts.exactAfter() == 1 ? " round" : " rounds")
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
            : (facts.period() == 0 ? "on average " : "at most ")
                + NumberFormats.percent(facts.rho())
                + " %";
    return "%s remains after %s (spectral gap %s); a millionth after about %s"
        .formatted(
            left,
            rounds == 1 ? "a round" : rounds + " rounds",
            NumberFormats.compact(1 - facts.rho()),
            NumberFormats.count((long) (turns * rounds)));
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
    forecast.ifPresent(
        each ->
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
