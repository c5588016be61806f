package dev.starling.ops.text;

import dev.starling.summary.Problem;
import dev.starling.summary.RunSummary;
import java.util.List;

/** What is wrong with a run. */
public final class ProblemText {
  private ProblemText() {}

  /** Lines, each with its end; none where nothing is wrong. */
  public static String of(RunSummary summary) {
    SummaryLines lines = new SummaryLines();
    for (Problem problem : problems(summary)) {
      lines.add("problem", "%s", problem.what());
      lines.add("likely", "%s", problem.cause());
      lines.add("try", "%s", problem.remedy());
    }
    return lines.text(true);
  }

  /** One line for each. */
  public static List<String> lines(RunSummary summary) {
    return problems(summary).stream()
        .map(each -> each.what() + "; likely " + each.cause() + ": try " + each.remedy())
        .toList();
  }

  private static List<Problem> problems(RunSummary summary) {
    return summary.problems() == null ? List.of() : summary.problems();
  }
}
