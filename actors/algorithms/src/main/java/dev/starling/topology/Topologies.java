package dev.starling.topology;

import dev.starling.check.Check;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Creates a {@link Topology} from a text spec; {@link #forms} lists the available specs. */
public final class Topologies {
  /** Error text for an unknown topology name. */
  public static final String CHOICE =
      "complete, ring, random-regular:K, edges:FILE or another that 'starling topology' lists";

  private Topologies() {}

  /** Returns the topology names, which are the part of a spec before its first colon. */
  public static List<String> kinds() {
    return GraphKind.ALL.stream().map(GraphKind::name).toList();
  }

  /** Returns the syntax of each spec, such as {@code grid[:ROWS]}, with its description. */
  public static Map<String, String> forms() {
    Map<String, String> forms = new LinkedHashMap<>();
    GraphKind.ALL.forEach(kind -> forms.put(kind.name() + kind.parameter(), kind.meaning()));
    return forms;
  }

  /** Returns a schedule that computes the exact average for any n, with one peer per round. */
  public static MixingRounds exactMean(int learners) {
    return new RepeatedGroup(BaseGraph.of(learners, 1));
  }

  /**
   * Builds the topology that {@code spec} names. The same spec, number of learners and seed give
   * the same graph on every node.
   *
   * @param learners number of learners, at least 1
   * @throws IllegalArgumentException if the spec is invalid; the message suggests a valid one
   */
  public static Topology parse(String spec, int learners, long seed) {
    return parse(spec, learners, seed, Files::newBufferedReader);
  }

  /** Builds a topology like {@link #parse(String, int, long)}, opening files with {@code files}. */
  public static Topology parse(String spec, int learners, long seed, TextOpener files) {
    Check.argument(learners >= 1, "a topology needs at least 1 learner, was %s", learners);
    String[] parts = spec.split(":", 2);
    String argument = parts.length == 1 ? "" : parts[1];
    GraphRequest request = new GraphRequest(spec, argument, learners, seed, files);
    GraphKind kind = GraphKind.named(parts[0]);
    if (kind == null) {
      throw request.unknown("there is no such topology");
    }
    if (parts.length > 1 && kind.parameter().isEmpty()) {
      throw request.unknown("there is no such topology; nothing follows " + kind.name());
    }
    return kind.maker().apply(request);
  }
}
