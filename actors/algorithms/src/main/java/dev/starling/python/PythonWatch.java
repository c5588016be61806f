package dev.starling.python;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A watchdog for the {@link PythonWorker}s of one run, whose callers block and so cannot watch
 * them. A worker finds its watch through the thread that acquires it, because a rule of the
 * configuration may start Python. Thread-safe.
 */
public final class PythonWatch implements AutoCloseable {
  /** Calls are reported from this duration on. */
  private static final double SLOW_SECONDS = 3;

  private static final InheritableThreadLocal<Binding> BOUND = new InheritableThreadLocal<>();
  private static final PythonWatch NONE =
      new PythonWatch(SystemNanoClock.INSTANCE, _ -> {}, System.err::println);

  private final NanoClock clock;
  private final Consumer<List<PythonCall>> onSlow;
  private final Consumer<String> onReplaced;
  private final Set<PythonWorker> workers = ConcurrentHashMap.newKeySet();
  private volatile boolean hasFailed;

  /** The error of every further call; null while the watch is open. */
  private volatile String refusal;

  private record Binding(PythonWatch watch, Thread thread) {}

  /**
   * Creates a watch that no thread uses yet.
   *
   * @param onSlow receives the slow calls of each {@link #poll} that finds any, the longest first
   * @param onReplaced receives a line for the user about each worker that has died and is replaced
   */
  public PythonWatch(
      NanoClock clock, Consumer<List<PythonCall>> onSlow, Consumer<String> onReplaced) {
    this.clock = clock;
    this.onSlow = onSlow;
    this.onReplaced = onReplaced;
  }

  /** Returns the calling thread's watch. */
  public static PythonWatch current() {
    Binding bound = BOUND.get();
    // A pool's thread may outlive the run during which it was started.
    boolean isValid =
        bound != null
            && (bound.watch.refusal == null || bound.thread.equals(Thread.currentThread()));
    return isValid ? bound.watch : NONE;
  }

  /**
   * Watches the workers that the calling thread acquires from now on, and those of the threads that
   * it starts.
   *
   * @return the thread's previous watch
   */
  public PythonWatch bind() {
    PythonWatch before = current();
    BOUND.set(new Binding(this, Thread.currentThread()));
    return before;
  }

  /** Polls once a second until the watch is closed. */
  public void start() {
    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)
        .execute(() -> {
          if (refusal == null) {
            start();
            poll();
          }
        });
  }

  void poll() {
    List<PythonCall> slow =
        workers.stream()
            .flatMap(worker -> worker.pendingCall().stream())
            .filter(call -> call.seconds() >= SLOW_SECONDS)
            .sorted(Comparator.comparingDouble(PythonCall::seconds).reversed())
            .toList();
    if (!slow.isEmpty()) {
      onSlow.accept(slow);
    }
  }

  /** Keeps the processes from serving another run: a failure may have broken a device for them. */
  public void markFailed() {
    hasFailed = true;
  }

  /** Abandons the calls in progress, and makes further ones throw {@code reason}. */
  public synchronized void close(String reason) {
    if (refusal == null) {
      refusal = reason;
      workers.forEach(worker -> worker.pendingCall().ifPresent(call -> call.abandon().run()));
    }
  }

  @Override
  public void close() {
    close("the run has ended");
  }

  void requireOpen() {
    if (refusal != null) {
      throw new PythonException(refusal, null);
    }
  }

  boolean hasFailed() {
    return hasFailed;
  }

  long nowNs() {
    return clock.nanoTime();
  }

  void add(PythonWorker worker) {
    workers.add(worker);
  }

  void remove(PythonWorker worker) {
    workers.remove(worker);
  }

  void tellReplaced(String line) {
    onReplaced.accept(line);
  }
}
