package dev.starling.data;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Spreads work, such as the reading of data, over all cores. The calling thread takes part, so
 * calls may be nested. Results and errors arrive in the order of the tasks, whatever the number of
 * threads. Thread-safe.
 */
public final class Parallel {
  public static final int THREADS = Runtime.getRuntime().availableProcessors();

  private static final Executor HELPERS =
      THREADS == 1 ? task -> {} : Executors.newFixedThreadPool(THREADS, Parallel::daemon);

  /** Submits tasks, one after another. */
  public interface Source<T> {
    void submitTo(Consumer<Supplier<T>> tasks);
  }

  private Parallel() {}

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "starling-reader");
    thread.setDaemon(true);
    return thread;
  }

  /** Runs {@code action} for each index below {@code count}, and waits for all. */
  public static void forEach(int count, IntConsumer action) {
    int tasks = Math.min(count, 4 * THREADS);
    inOrder(
        tasks,
        sink ->
            IntStream.range(0, tasks)
                .forEach(first ->
                    sink.accept(() -> {
                      for (int index = first; index < count; index += tasks) {
                        action.accept(index);
                      }
                      return first;
                    })),
        done -> {});
  }

  /**
   * Runs the tasks of {@code source}, and passes their results to {@code sink}. Source and sink run
   * on the calling thread.
   *
   * @param ahead the number of results that may be outstanding while the source runs
   */
  @SuppressWarnings("ReferenceEquality") // The queue identifies this call among nested ones.
  public static <T> void inOrder(int ahead, Source<T> source, Consumer<T> sink) {
    Queue<FutureTask<T>> pending = new ArrayDeque<>();
    try {
      source.submitTo(work -> {
        FutureTask<T> task = new FutureTask<>(work::get);
        pending.add(task);
        HELPERS.execute(task);
        try {
          deliver(pending, ahead, sink);
        } catch (RuntimeException error) {
          pending.clear();
          throw new Passing(pending, error);
        }
      });
    } catch (Passing passing) {
      throw passing.owner == pending ? (RuntimeException) passing.getCause() : passing;
    } catch (RuntimeException ofSource) {
      deliver(pending, 0, sink); // An earlier task may have an earlier error.
      throw ofSource;
    }
    deliver(pending, 0, sink);
  }

  private static <T> void deliver(Queue<FutureTask<T>> pending, int ahead, Consumer<T> sink) {
    while (pending.size() > ahead) {
      FutureTask<T> task = pending.remove();
      task.run(); // Does nothing if a helper has started the task.
      try {
        sink.accept(task.get());
      } catch (ExecutionException failed) {
        if (failed.getCause() instanceof Error error) {
          throw error;
        }
        throw (RuntimeException) failed.getCause();
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        throw new CancellationException("loading was stopped");
      }
    }
  }

  /** Carries an error through the source, which would blame the file that it has open by then. */
  private static final class Passing extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Object owner;

    Passing(Object owner, RuntimeException error) {
      super(error);
      this.owner = owner;
    }
  }
}
