package dev.starling.cluster.messages;

import dev.starling.actor.ControlMessage;
import dev.starling.run.RunDescription;

/**
 * The end of a run, as a node stores it with its models until a client has fetched them.
 *
 * @param node the index of the storing node in the result, whose addresses a restart may change; -1
 *     if it has none
 */
public record StoredOutcome(RunDescription run, String owner, RunEvent finalEvent, int node)
    implements ControlMessage {
  /** The name of the file that holds this record. */
  public static final String FILE = "outcome.bin";

  /** Returns the name of the file that holds the learning curve of a part of a run. */
  public static String curveFile(int part) {
    return "curve-" + part + ".csv";
  }

  /** Returns whether this copy suffices for a fetch: it has a model, or the run has none. */
  public boolean isUsable() {
    return !(finalEvent instanceof RunEvent.Finished end) || end.result().hasModelsOn(node);
  }

  public ClusterStatus.WaitingRun entry() {
    return finalEvent instanceof RunEvent.Finished end
        ? new ClusterStatus.WaitingRun(
            run.id(), owner, end.result().seconds(), end.result().end().label())
        : new ClusterStatus.WaitingRun(run.id(), owner, 0, "error");
  }
}
