package dev.starling.cluster.coordinator;

import java.util.List;

/** Names the nodes or learners that have not answered, for a timeout message. */
final class MissingAnswers {
  private MissingAnswers() {}

  /** Returns a suffix for the message; empty if no answer is known to be missing. */
  static String text(RunState run) {
    return switch (run.phase()) {
      case PREPARING -> nodesBelow(RunNode.State.PREPARED, run);
      case SEATING -> learners(run.missing().toArray());
      case CONNECTING -> nodesBelow(RunNode.State.CONNECTED, run);
      case RUNNING -> "";
      case ENDING -> nodesBelow(RunNode.State.ENDED, run);
    };
  }

  private static String learners(int[] missing) {
    return missing.length == 0
        ? ""
        : ": " + missing.length + " missing, the first is learner " + missing[0];
  }

  private static String nodesBelow(RunNode.State least, RunState run) {
    List<String> missing =
        run.nodes().stream().filter(node -> !node.isAtLeast(least)).map(RunNode::name).toList();
    return missing.isEmpty() ? "" : ": missing " + String.join(", ", missing);
  }
}
