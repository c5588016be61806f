package dev.starling.ops.web;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.platform.Daemons;
import java.util.concurrent.CountDownLatch;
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
  private final CountDownLatch closed = new CountDownLatch(1);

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
  public static ClusterPoll start(
      Supplier<ClusterStatus> cluster, Consumer<ClusterStatus> listener, Runnable onSilence) {
    ClusterPoll poll = new ClusterPoll(cluster, listener, onSilence);
    Daemons.start("web-nodes", poll::ask);
    return poll;
  }

  private void ask() {
    try {
      do {
        try {
          ClusterStatus status = cluster.get();
          if (!isClosed()) {
            listener.accept(status);
          }
        } catch (RuntimeException silent) {
          // Not logged: the run's own thread detects a lost cluster and tells the user.
          if (!isClosed()) {
            onSilence.run();
          }
        }
      } while (!closed.await(1, TimeUnit.SECONDS));
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
