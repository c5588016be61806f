package dev.starling.cluster.messages;

import dev.starling.actor.ControlMessage;
import java.util.List;

/**
 * A node's copy of the queue, as it lies on its disk. The submissions have files of their own.
 *
 * @param runs the runs that have an owner, in their order
 * @param ended the latest runs that have left the queue for good, oldest first. They tell a stale
 *     copy of the queue from one that has runs which the other nodes have missed
 * @param nodes the size of the cluster
 * @param hosted the run that the node has opened last; at most one
 */
public record StoredQueue(List<QueuedRun> runs, List<RunPart> ended, int nodes, List<Hosted> hosted)
    implements ControlMessage {

  /** A node that has missed the ends of more runs than these lets its queue run again. */
  public static final int MAX_ENDED = 2_000;

  public static final StoredQueue EMPTY = new StoredQueue(List.of(), List.of(), 0, List.of());

  /**
   * A run's record on one node.
   *
   * @param crashes how often in a row the node has died while it had the run open
   * @param isOpen whether the node's death would count now
   */
  public record Hosted(RunPart part, int crashes, boolean isOpen) {}
}
