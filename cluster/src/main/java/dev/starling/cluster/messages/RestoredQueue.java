package dev.starling.cluster.messages;

import dev.starling.checkpoint.CheckpointSurvey;
import java.util.List;

/**
 * A node's stored queue from before its restart.
 *
 * @param submissions those of the queue's runs that the node has
 * @param checkpoints the node's checkpoints of the runs that had been started
 */
public record RestoredQueue(
    StoredQueue queue, List<CoordinatorMessage.Submit> submissions, List<Saved> checkpoints) {

  public static final RestoredQueue EMPTY =
      new RestoredQueue(StoredQueue.EMPTY, List.of(), List.of());

  /** The checkpoints of one run. */
  public record Saved(RunPart part, CheckpointSurvey survey) {}
}
