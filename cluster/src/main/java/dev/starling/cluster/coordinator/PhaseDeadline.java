package dev.starling.cluster.coordinator;

import java.time.Duration;
import java.util.List;
import org.agrona.concurrent.NanoClock;

/** The time by which a run must leave its phase, or show progress. Used by one thread. */
final class PhaseDeadline {
  private static final Duration SHORT = Duration.ofMinutes(1);
  private static final Duration LONG = Duration.ofMinutes(2);

  private final RunState run;
  private final NanoClock clock;
  private long sinceNs;
  private long missing;

  PhaseDeadline(RunState run, NanoClock clock) {
    this.run = run;
    this.clock = clock;
    restart();
  }

  void restart() {
    sinceNs = clock.nanoTime();
  }

  /** While the clocks run, the deadline concerns the moves that delay the end. */
  boolean hasPassed() {
    long before = missing;
    missing = run.phase() == RunPhase.SEATING ? run.missing().count() : 0;
    if (missing < before) {
      restart();
    }
    boolean isShort = run.phase() != RunPhase.PREPARING && run.phase() != RunPhase.ENDING;
    return clock.nanoTime() - sinceNs > (isShort ? SHORT : LONG).toNanos();
  }

  /** Says what has timed out, and names the nodes or learners that have not answered. */
  String describe() {
    return "timed out "
        + switch (run.phase()) {
          case PREPARING -> "loading the data on every node" + nodesBelow(RunNode.State.PREPARED);
          case SEATING, RUNNING ->
              "starting the learners" + missingLearners(run.missing().toArray());
          case CONNECTING ->
              "opening the streams between the nodes" + nodesBelow(RunNode.State.CONNECTED);
          case ENDING -> "collecting the scores of every node" + nodesBelow(RunNode.State.ENDED);
        };
  }

  private static String missingLearners(int[] missing) {
    return missing.length == 0
        ? ""
        : ": " + missing.length + " missing, the first is learner " + missing[0];
  }

  private String nodesBelow(RunNode.State least) {
    List<String> missing =
        run.nodes().stream().filter(node -> !node.isAtLeast(least)).map(RunNode::name).toList();
    return missing.isEmpty() ? "" : ": missing " + String.join(", ", missing);
  }
}
