package dev.starling.topology;

import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes a {@link Topology} from one line of text; {@link #forms} lists what there is. */
public final class Topologies {
  /** What to say to who asked for something else. */
  public static final String CHOICE =
      "complete, ring, random-regular:K, edges:FILE or another that 'starling topology' lists";

  private Topologies() {}

  /** What a spec begins with, up to its first colon. */
  public static List<String> kinds() {
    return GraphKind.ALL.stream().map(GraphKind::name).toList();
  }

  /** What can be asked for, such as {@code grid[:ROWS]}, with what it means. */
  public static Map<String, String> forms() {
    Map<String, String> forms = new LinkedHashMap<>();
    GraphKind.ALL.forEach(kind -> forms.put(kind.name() + kind.parameter(), kind.meaning()));
    return forms;
  }

  /** Rounds after which any number of learners all have the exact mean, with one peer a round. */
  public static MixingRounds exactMean(int learners) {
    return new RepeatedGroup(BaseGraph.of(learners, 1));
  }

  /**
   * The topology that {@code spec} names. The same spec, number of learners and seed give the same
   * graph everywhere.
   *
   * @param learners number of learners, at least 1
   * @throws IllegalArgumentException when there is no such topology; the message says what would do
   */
  public static Topology parse(String spec, int learners, long seed) {
    return parse(spec, learners, seed, Files::newBufferedReader);
  }

  /** As {@link #parse(String, int, long)}, with files opened by {@code files}. */
  public static Topology parse(String spec, int learners, long seed, TextOpener files) {
    if (learners < 1) {
      throw new IllegalArgumentException("a topology needs at least 1 learner, was " + learners);
    }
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
