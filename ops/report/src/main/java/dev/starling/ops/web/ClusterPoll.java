package dev.starling.ops.web;

import dev.starling.cluster.messages.ClusterStatus;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks a cluster once a second how it stands, on a thread of its own. What it cannot answer is
 * asked again.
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
   * Begins.
   *
   * @param listener hears each answer, on the thread that asks
   * @param onSilence called there when no answer comes: what was heard before holds no more
   */
  public static ClusterPoll start(
      Supplier<ClusterStatus> cluster, Consumer<ClusterStatus> listener, Runnable onSilence) {
    ClusterPoll poll = new ClusterPoll(cluster, listener, onSilence);
    Thread thread = new Thread(poll::ask, "web-nodes");
    thread.setDaemon(true);
    thread.start();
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
          // The run's own thread hears of a cluster that is lost, and tells people.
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
