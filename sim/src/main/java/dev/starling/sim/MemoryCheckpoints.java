package dev.starling.sim;

import dev.starling.checkpoint.Checkpoint;
import dev.starling.checkpoint.CheckpointImage;
import dev.starling.checkpoint.DamagedCheckpointException;
import dev.starling.learning.Learner;
import dev.starling.run.VirtualTime;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps each learner's last checkpoint in memory, in the file format. All training or finished
 * learners save at the same instants, in zero virtual time; a learner that has diverged or awaits a
 * model keeps its previous checkpoint. Used by one thread.
 */
final class MemoryCheckpoints {
  private final long intervalNs;
  private final long run;
  private final Map<Integer, ByteBuffer> images = new HashMap<>();
  private final CheckpointImage writer = new CheckpointImage();
  private long sequence;

  /**
   * Creates an empty store.
   *
   * @param intervalSeconds time between two checkpoints; 0 disables them
   * @param run the run number in the checkpoints; arbitrary, because they never leave the
   *     simulation
   */
  MemoryCheckpoints(double intervalSeconds, long run) {
    intervalNs = VirtualTime.nanos(intervalSeconds);
    this.run = run;
  }

  /** Returns the time at which the next checkpoints are due. */
  long nextNs() {
    return intervalNs == 0 ? Long.MAX_VALUE : (sequence + 1) * intervalNs;
  }

  /** Begins the round of checkpoints that is due. */
  void advance() {
    sequence++;
  }

  /** Saves a learner if it is active. */
  void save(Learner learner, long nowNs) {
    if (!learner.state().isActive()) {
      return;
    }
    writer.begin(run, learner.id(), sequence, nowNs, learner.updatesMade());
    learner.save(writer, nowNs);
    ByteBuffer image = writer.finish();
    ByteBuffer room = images.get(learner.id());
    if (room == null || room.capacity() < image.remaining()) {
      room = ByteBuffer.allocate(image.remaining());
      images.put(learner.id(), room);
    }
    room.clear().put(image).flip();
  }

  /**
   * Returns a learner's last checkpoint; null if there is none. Without periodic checkpoints, that
   * of a departure serves one return.
   */
  Checkpoint of(int learner) {
    ByteBuffer image = intervalNs == 0 ? images.remove(learner) : images.get(learner);
    if (image == null) {
      return null;
    }
    try {
      return Checkpoint.of(image);
    } catch (DamagedCheckpointException impossible) {
      throw new IllegalStateException(
          "the checkpoint of learner " + learner + " in memory is damaged", impossible);
    }
  }
}
