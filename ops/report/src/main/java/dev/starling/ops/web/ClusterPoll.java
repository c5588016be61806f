package dev.starling.ops.web;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.platform.Daemons;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Polls a cluster's status once a second on a dedicated thread, and keeps polling after failures.
 */
public final class ClusterPoll implements AutoCloseable {
  private final Supplier<ClusterStatus> cluster;
  private final Consumer<ClusterStatus> listener;
  private final Runnable onSilence;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("web-nodes"));

  private ClusterPoll(
      Supplier<ClusterStatus> cluster, Consumer<ClusterStatus> listener, Runnable onSilence) {
    this.cluster = cluster;
    this.listener = listener;
    this.onSilence = onSilence;
  }

  /**
   * Starts polling.
   *
   * @param listener receives each status, on the polling thread
   * @param onSilence called on the polling thread when a poll fails, so that the last status is
   *     outdated
   */
  @SuppressWarnings("FutureReturnValueIgnored") // A poll handles its own failure.
  public static ClusterPoll start(
      Supplier<ClusterStatus> cluster, Consumer<ClusterStatus> listener, Runnable onSilence) {
    ClusterPoll poll = new ClusterPoll(cluster, listener, onSilence);
    poll.thread.scheduleWithFixedDelay(poll::ask, 0, 1, TimeUnit.SECONDS);
    return poll;
  }

  private void ask() {
    try {
      ClusterStatus status = cluster.get();
      if (!thread.isShutdown()) {
        listener.accept(status);
      }
    } catch (RuntimeException silent) {
      // Not logged: the run's own thread detects a lost cluster and tells the user.
      if (!thread.isShutdown()) {
        onSilence.run();
      }
    }
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
