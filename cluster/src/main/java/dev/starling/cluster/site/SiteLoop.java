package dev.starling.cluster.site;

import dev.starling.platform.Daemons;
import dev.starling.site.SiteProtocol;
import dev.starling.site.SiteWorker;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.concurrent.SystemNanoClock;

/**
 * The thread on which a site's {@link SiteProtocol} runs, and the workers beside it. Thread-safe.
 */
final class SiteLoop implements SiteWorker, AutoCloseable {
  /** A full queue holds back the connections, and so their senders. */
  private static final int MAX_INPUTS = 1024;

  /** One may read a large table while the other answers short questions. */
  private static final int WORKERS = 2;

  private static final long CLOSING_MS = 30_000;

  private final BlockingQueue<Consumer<SiteProtocol>> inputs = new ArrayBlockingQueue<>(MAX_INPUTS);
  private final ExecutorService workers =
      Executors.newFixedThreadPool(WORKERS, Daemons.named("site-worker"));
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile boolean isClosing;
  private volatile Thread thread;

  void start(SiteProtocol protocol) {
    thread = Daemons.start("site-protocol", () -> run(protocol));
  }

  private void run(SiteProtocol protocol) {
    try (protocol) {
      while (!isClosing) {
        long waitNs = protocol.poll() - SystemNanoClock.INSTANCE.nanoTime();
        Consumer<SiteProtocol> first = inputs.poll(waitNs, TimeUnit.NANOSECONDS);
        if (first != null) {
          first.accept(protocol);
          // All that has arrived counts before the site judges who is silent.
          for (int left = inputs.size(); left > 0; left--) {
            inputs.remove().accept(protocol);
          }
        }
      }
    } catch (InterruptedException | RuntimeException | Error fault) {
      ended.completeExceptionally(fault);
    }
    ended.complete(null);
  }

  /** Completes when the loop has ended; fails with the error that has ended it. */
  CompletableFuture<Void> ended() {
    return ended;
  }

  /** Hands an input to the protocol, and blocks while too many are waiting. */
  void put(Consumer<SiteProtocol> input) throws InterruptedException {
    boolean isTaken = false;
    while (!isTaken && !ended.isDone()) {
      isTaken = inputs.offer(input, 1, TimeUnit.SECONDS);
    }
  }

  /** Hands an input to the protocol, or drops it if too many are waiting. */
  void offer(Consumer<SiteProtocol> input) {
    boolean _ = inputs.offer(input);
  }

  /**
   * Ends the loop if the site's owner has asked for that. Call it once the answer has been sent.
   */
  void stopIfAsked() throws InterruptedException {
    put(protocol -> {
      if (protocol.isStopped()) {
        isClosing = true;
      }
    });
  }

  void stop() {
    isClosing = true;
    offer(protocol -> {});
  }

  @Override
  public <T> void run(Supplier<T> work, Consumer<T> onResult, Consumer<Throwable> onFault) {
    workers.execute(() -> {
      Consumer<SiteProtocol> done;
      try {
        T result = work.get();
        done = protocol -> onResult.accept(result);
      } catch (RuntimeException | Error fault) {
        done = protocol -> onFault.accept(fault);
      }
      try {
        put(done);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /** Waits until the protocol has saved its state, and the workers have written what they began. */
  @Override
  public void close() {
    stop();
    try {
      if (thread != null) {
        thread.join(CLOSING_MS);
      }
      workers.shutdown();
      boolean _ = workers.awaitTermination(CLOSING_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
