package dev.starling.ops.web;

import dev.starling.platform.Daemons;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.NanoClock;

/**
 * The web server's thread pool, with a time limit for each exchange.
 *
 * <p>The JDK's server reads a request and writes its response on a pool thread, with blocking calls
 * and no timeout, so stalled clients can hold every thread. Its {@code maxReqTime} property applies
 * to the whole JVM and still rejects other requests until it expires. This pool interrupts an
 * overdue thread, which closes its connection. While requests wait for a thread, the limit is
 * shorter and the newest request is served first, so a backlog of stalled ones does not delay it.
 * Thread-safe.
 */
final class RequestThreads implements Executor, AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(10);
  static final Duration TIMEOUT_WHEN_SATURATED = Duration.ofSeconds(1);

  private static final int IDLE_SECONDS = 30;

  private final NanoClock clock;
  private final ThreadPoolExecutor pool;
  private final Map<Thread, Long> startNs = new HashMap<>();

  RequestThreads(int threads, NanoClock clock) {
    this.clock = clock;
    AtomicInteger number = new AtomicInteger();
    pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LifoQueue(),
            task -> Daemons.create("web-" + number.incrementAndGet(), task));
    pool.allowCoreThreadTimeOut(true);
  }

  @Override
  public void execute(Runnable exchange) {
    pool.execute(
        () -> {
          startTimeLimit();
          try {
            exchange.run();
          } finally {
            liftTimeLimit();
          }
        });
  }

  private synchronized void startTimeLimit() {
    startNs.put(Thread.currentThread(), clock.nanoTime());
  }

  /** Lets the calling thread's exchange take any time, as event streams and downloads must. */
  synchronized void liftTimeLimit() {
    startNs.remove(Thread.currentThread());
  }

  /** Interrupts the exchanges that are over their limit. The owner must call this periodically. */
  synchronized void interruptOverdue() {
    long limitNs = (pool.getQueue().isEmpty() ? TIMEOUT : TIMEOUT_WHEN_SATURATED).toNanos();
    long nowNs = clock.nanoTime();
    startNs.forEach(
        (thread, sinceNs) -> {
          if (nowNs - sinceNs >= limitNs) {
            thread.interrupt();
          }
        });
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }

  private static final class LifoQueue extends LinkedBlockingDeque<Runnable> {
    private static final long serialVersionUID = 1;

    @Override
    public boolean offer(Runnable task) {
      return offerFirst(task);
    }
  }
}
