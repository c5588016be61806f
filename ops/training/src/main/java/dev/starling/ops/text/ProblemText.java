package dev.starling.ops.text;

import dev.starling.summary.Problem;
import dev.starling.summary.RunSummary;
import java.util.List;

/** Formats the problems diagnosed in a run, each with its likely cause and a remedy. */
public final class ProblemText {
  private ProblemText() {}

  /** Returns newline-terminated lines; empty if there are no problems. */
  public static String of(RunSummary summary) {
    FactList facts = new FactList();
    for (Problem problem : problems(summary)) {
      facts.put("problem", problem.what());
      facts.put("likely", problem.cause());
      facts.put("try", problem.remedy());
    }
    return facts.text();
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
