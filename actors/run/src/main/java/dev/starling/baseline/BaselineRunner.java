package dev.starling.baseline;

import dev.starling.check.Check;
import dev.starling.platform.Daemons;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import java.util.Arrays;
import java.util.Collections;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Computes a run's centralised and local-only baselines on a fixed thread pool. The result is
 * independent of the number of threads: each learner has its own random streams, and each thread
 * its own {@link Workspace}. A failure on one thread fails the whole computation, and the other
 * threads stop within one update.
 */
public final class BaselineRunner {
  private static final int CENTRALISED = 0;

  private final RunAssembly assembly;
  private final long[] updates;
  private final LocalOnlyBaseline isolated;
  private final CentralisedSgd centralised;
  private final BaselineProgress progress;
  private final AtomicInteger nextJob = new AtomicInteger();
  private final AtomicReference<Throwable> firstFailure = new AtomicReference<>();
  private final BaselineScore[] scores;

  private BaselineRunner(
      RunAssembly assembly, long[] updates, double seconds, DoubleConsumer listener) {
    this.assembly = assembly;
    this.updates = updates.clone();
    isolated = new LocalOnlyBaseline(assembly, seconds);
    centralised = new CentralisedSgd(assembly, seconds);
    long centralisedUpdates = meanUpdates() * updates.length;
    long gradients = LocalOnlyBaseline.gradientsPerUpdate(assembly);
    progress =
        new BaselineProgress(
            (LongStream.of(updates).sum() + centralisedUpdates) * gradients, listener);
    scores = new BaselineScore[1 + updates.length];
  }

  /**
   * Computes the baselines, and blocks until all threads have ended.
   *
   * @param updatesPerLearner number of updates that each learner of the run has made or will make
   * @param seconds duration of the run, over which the updates of a natural (free-running) clock
   *     are spread
   * @param threads at least 1; at most learners + 1 are used
   * @param progress see {@link BaselineProgress#BaselineProgress}
   * @throws BaselineException if a thread fails; carries the cause
   * @throws InterruptedException if the caller is interrupted, which also stops the threads
   */
  public static Baselines run(
      RunAssembly assembly,
      long[] updatesPerLearner,
      double seconds,
      int threads,
      DoubleConsumer progress)
      throws InterruptedException {
    requireUpdates(assembly, updatesPerLearner);
    Check.argument(
        seconds >= 0 && !Double.isInfinite(seconds), "seconds must be 0 or more, was %s", seconds);
    Check.argument(threads >= 1, "threads must be at least 1, was %s", threads);
    BaselineRunner runner = new BaselineRunner(assembly, updatesPerLearner, seconds, progress);
    runner.runOn(Math.min(threads, runner.scores.length));
    return new Baselines(
        runner.scores[CENTRALISED],
        Arrays.asList(runner.scores).subList(1, runner.scores.length),
        0);
  }

  /**
   * Returns the work of the busiest thread, in trained samples. An evaluated sample counts as a
   * third of one.
   */
  public static double longestThreadSamples(RunAssembly assembly, long[] updates, int threads) {
    double trained =
        (double) LongStream.of(updates).sum() * LocalOnlyBaseline.gradientsPerUpdate(assembly);
    double evaluated = (assembly.data().test().size() + assembly.data().validation().size()) / 3.0;
    double all = 2 * trained + (updates.length + 1) * evaluated;
    return Math.max(trained + evaluated, all / Math.min(threads, updates.length + 1));
  }

  private static void requireUpdates(RunAssembly assembly, long[] updates) {
    int learners = assembly.description().learners();
    Check.argument(
        updates.length == learners,
        "numbers of updates are given for %s learners, the run has %s",
        updates.length,
        learners);
    for (int id = 0; id < learners; id++) {
      if (updates[id] < 0) {
        throw new IllegalArgumentException(
            "updates of learner " + id + " must be 0 or more, was " + updates[id]);
      }
    }
  }

  private long meanUpdates() {
    return Math.round((double) LongStream.of(updates).sum() / updates.length);
  }

  private void runOn(int threads) throws InterruptedException {
    AtomicInteger names = new AtomicInteger();
    ExecutorService pool =
        Executors.newFixedThreadPool(
            threads, work -> Daemons.create("bounds-" + names.getAndIncrement(), work));
    try {
      pool.invokeAll(Collections.nCopies(threads, Executors.callable(this::workOrGiveUp)));
    } finally {
      progress.cancel();
      pool.shutdown();
      pool.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    }
    if (firstFailure.get() != null) {
      throw failure(firstFailure.get());
    }
  }

  private static BaselineException failure(Throwable cause) {
    return cause instanceof BaselineException named
        ? named
        : new BaselineException("the baselines could not be computed: " + cause, cause);
  }

  /** Runs jobs; on failure, records the first error of any thread and cancels the others. */
  private void workOrGiveUp() {
    try {
      work();
    } catch (RuntimeException | Error fault) {
      firstFailure.compareAndSet(null, fault);
      progress.cancel();
    }
  }

  private void work() {
    int job = nextJob.getAndIncrement();
    if (job == CENTRALISED) {
      // The longest job starts first, so that it does not finish long after the others.
      scores[CENTRALISED] =
          named("centralised SGD", () -> centralised.train(meanUpdates(), progress));
      job = nextJob.getAndIncrement();
    }
    if (job < scores.length) {
      trainIsolated(job);
    }
  }

  private void trainIsolated(int firstJob) {
    try (Workspace workspace = assembly.newWorkspace()) {
      for (int job = firstJob; job < scores.length; job = nextJob.getAndIncrement()) {
        int id = job - 1;
        scores[job] =
            named(
                "learner " + id + " in isolation",
                () -> isolated.train(id, updates[id], workspace, progress));
      }
    }
  }

  private static BaselineScore named(String what, Supplier<BaselineScore> training) {
    try {
      return training.get();
    } catch (RuntimeException | Error fault) {
      throw new BaselineException(what + " failed: " + fault, fault);
    }
  }
}
