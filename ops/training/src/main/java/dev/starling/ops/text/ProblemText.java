package dev.starling.ops.text;

import dev.starling.summary.Problem;
import dev.starling.summary.RunSummary;
import java.util.List;

/** Formats the problems diagnosed in a run, each with its likely cause and a remedy. */
public final class ProblemText {
  private ProblemText() {}

  /** Returns newline-terminated lines; empty if there are no problems. */
  public static String of(RunSummary summary) {
    SummaryLines lines = new SummaryLines();
    for (Problem problem : problems(summary)) {
      lines.add("problem", "%s", problem.what());
      lines.add("likely", "%s", problem.cause());
      lines.add("try", "%s", problem.remedy());
    }
    return lines.text(true);
  }

  /** Returns one line per problem. */
  public static List<String> lines(RunSummary summary) {
    return problems(summary).stream().map(ProblemText::line).toList();
  }

  public static String line(Problem problem) {
    return problem.what() + "; likely " + problem.cause() + ": try " + problem.remedy();
  }

  private static List<Problem> problems(RunSummary summary) {
    return summary.problems() == null ? List.of() : summary.problems();
  }
}
