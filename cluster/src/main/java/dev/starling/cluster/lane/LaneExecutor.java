package dev.starling.cluster.lane;

import akka.dispatch.Mailbox;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * An executor that routes each learner's mailbox to the learner's lane. A sharded entity cannot
 * choose its dispatcher by id, so all learners share one dispatcher, whose executor picks the lane
 * from the name of the mailbox's actor.
 *
 * <p>Shutting this executor down does not stop the lanes: Akka shuts a dispatcher's executor down
 * one second after its last actor stops, and the lanes must outlive that. Thread-safe.
 */
final class LaneExecutor extends AbstractExecutorService {
  private static final int DECIMAL = 10;

  private final LaneGroup lanes;
  private volatile boolean shutdown;

  LaneExecutor(LaneGroup lanes) {
    this.lanes = lanes;
  }

  @Override
  public void execute(Runnable task) {
    laneFor(task).execute(task);
  }

  private Lane laneFor(Runnable task) {
    if (task instanceof Mailbox mailbox) {
      String name = mailbox.actor().self().path().name();
      int from = name.indexOf(LaneGroup.LANE_MARK) + 1;
      int to = endOfDigits(name, from);
      if (to > from) {
        return lanes.lane(Integer.parseInt(name, from, to, DECIMAL));
      }
    }
    // The dispatcher's own tasks, such as completing a future, can run on any lane.
    return lanes.lane(0);
  }

  private static int endOfDigits(String name, int from) {
    int end = from;
    while (end < name.length() && name.charAt(end) >= '0' && name.charAt(end) <= '9') {
      end++;
    }
    return end;
  }

  @Override
  public void shutdown() {
    shutdown = true;
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutdown = true;
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return shutdown;
  }

  @Override
  public boolean isTerminated() {
    return shutdown;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return shutdown;
  }
}
