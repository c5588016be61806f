package dev.starling.cluster.lane;

import dev.starling.actor.StartingState;
import dev.starling.checkpoint.Checkpoint;
import dev.starling.checkpoint.DamagedCheckpointException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A learner that may take a slot once its state has been found.
 *
 * @param started completes with the learner's update count when the slot is taken
 */
record Admission(
    int incarnation, CompletableFuture<StartingState> state, CompletableFuture<Long> started) {

  /**
   * Starts to look for the state, without blocking.
   *
   * @param earlier empty for a learner that has never run
   */
  static Admission of(
      PreparedRun run, int learner, int incarnation, Optional<LearnerImage> earlier) {
    if (earlier.isEmpty()) {
      return ready(incarnation, StartingState.NEW);
    }
    long updates = earlier.get().updates();
    ByteBuffer bytes = ByteBuffer.wrap(earlier.get().bytes());
    if (bytes.hasRemaining()) {
      try {

        return ready(
            incarnation,
            StartingState.handedOver(Checkpoint.of(bytes)::state, earlier.get().hasAllSteps())
                .knowing(updates));
      } catch (DamagedCheckpointException damaged) {
        run.listener().onUnfit(learner, damaged.getMessage());
      }
    }
    return new Admission(
        incarnation,
        run.find(learner, incarnation)
            .thenApply(found -> found.knowing(updates))
            .toCompletableFuture(),
        new CompletableFuture<>());
  }

  private static Admission ready(int incarnation, StartingState state) {
    return new Admission(
        incarnation, CompletableFuture.completedFuture(state), new CompletableFuture<>());
  }
}
