package dev.starling.cluster.lane;

import dev.starling.run.BestModel;
import java.nio.ByteBuffer;
/**
 * The state that a learner takes to another node. Immutable by convention.
 *
 * @param updates the learner's last known update count
 * @param bytes the best model of early stopping, followed by a checkpoint image; empty if the learner has no model
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record LearnerImage(long updates, byte[] bytes) {
  /** Returns the state of a learner that must look for a checkpoint, or else wait for a peer's model. */
  public static LearnerImage withoutModel(long updates) {
    return new LearnerImage(updates, new byte[0]);
  }

  static LearnerImage of(long updates, BestModel best, ByteBuffer checkpoint) {
    ByteBuffer bytes = ByteBuffer.allocate(best.bytes() + checkpoint.remaining());
    best.write(bytes);
    return new LearnerImage(updates, bytes.put(checkpoint).array());
  }
}
