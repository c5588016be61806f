package dev.starling.ops.results;

import dev.starling.summary.DivergenceSummary;
import dev.starling.summary.DivergenceSummary.Diverged;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists diverged learners by node: "3 of 16 (4, 7 on node a:1; 9 on node b:1)". */
final class DivergedText {
  private static final int NAMED_MAX = 12;

  private DivergedText() {}

  static String of(DivergenceSummary divergence, int learners) {
    String count =
        "%s of %s"
            .formatted(NumberFormats.count(divergence.learners()), NumberFormats.count(learners));
    if (divergence.which() == null || learners == 1) {
      return count;
    }
    Map<String, List<String>> byNode = new LinkedHashMap<>();
    divergence.which().stream()
        .limit(NAMED_MAX)
        .forEach(
            each ->
                byNode
                    .computeIfAbsent(where(each), node -> new ArrayList<>())
                    .add(Integer.toString(each.learner())));
    List<String> groups = new ArrayList<>();
    byNode.forEach((node, ids) -> groups.add(String.join(", ", ids) + node));
    int unnamed = divergence.learners() - Math.min(NAMED_MAX, divergence.which().size());
    if (unnamed > 0) {
      groups.add("and " + NumberFormats.count(unnamed) + " more");
    }
    return count + " (" + String.join("; ", groups) + ")";
  }

  private static String where(Diverged learner) {
    return learner.node() == null ? "" : " on node " + learner.node();
  }
}
