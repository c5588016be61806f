package dev.starling.cluster.messages;

import dev.starling.run.RunDescription;

/**
 * Identifies one submission. A resumed run keeps its id, and gets the next number.
 *
 * @param number from 0
 */
public record RunPart(String runId, int number) {
  public static RunPart of(RunDescription run) {
    return new RunPart(run.id(), run.checkpoints().part());
  }
}
