package dev.starling.cluster.lane;

import java.nio.ByteBuffer;

/**
 * The state that a learner takes to another node. Immutable by convention.
 *
 * @param updates the learner's last known update count
 * @param hasAllSteps whether the state counts every step that the learner has ever taken; only then
 *     may DP-SGD continue without a ledger
 * @param bytes a checkpoint image; empty if the learner has no model
 */
public record LearnerImage(long updates, boolean hasAllSteps, byte[] bytes) {
  /**
   * Returns the state of a learner that must look for a checkpoint, or else wait for a peer's
   * model.
   */
  public static LearnerImage withoutModel(long updates) {
    return new LearnerImage(updates, false, new byte[0]);
  }

  static LearnerImage of(long updates, boolean hasAllSteps, ByteBuffer checkpoint) {
    ByteBuffer bytes = ByteBuffer.allocate(checkpoint.remaining());

    return new LearnerImage(updates, hasAllSteps, bytes.put(checkpoint).array());
  }
}
