package dev.starling.cluster.lane;

import dev.starling.cluster.measure.LaneLog;
import dev.starling.measure.LaneCounter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.NanoClock;

/**
 * Saves a final checkpoint of every learner of a stopped lane, one per duty cycle, as fast as the
 * disk accepts them, until a timeout. Used by the lane's thread.
 */
final class LastCheckpoints implements Runnable {
  private static final long MAX_NS = 30_000_000_000L;

  private final Lane lane;
  private final LaneCheckpoints checkpoints;
  private final LaneLog log;
  private final NanoClock clock;
  private final long untilNs;
  private final Deque<LearnerSlot> waiting;
  private final CompletableFuture<Boolean> answer;

  LastCheckpoints(
      Lane lane, LaneRun run, LaneLog log, NanoClock clock, CompletableFuture<Boolean> answer) {
    this.lane = lane;
    this.log = log;
    this.clock = clock;
    this.answer = answer;
    checkpoints = run.checkpoints();
    waiting = new ArrayDeque<>(run.learnerSlots().taken());
    untilNs = clock.nanoTime() + MAX_NS;
  }

  @Override
  public void run() {
    LearnerSlot next = waiting.peek();
    if (next == null || clock.nanoTime() > untilNs) {
      log.add(LaneCounter.CHECKPOINTS_SKIPPED, waiting.size());
      answer.complete(waiting.isEmpty());
      return;
    }
    try {
      if (!next.isSaveable() || checkpoints.trySave(next)) {
        waiting.remove();
      }
      lane.nextCycle(this);
    } catch (RuntimeException | Error fault) {
      answer.completeExceptionally(fault);
      throw fault;
    }
  }
}
