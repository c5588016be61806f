package dev.starling.sim.staleness;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/**
 * The outcomes of one experiment run with several seeds in parallel. Each run has its own engine,
 * so results do not depend on the number of threads; memory use is that of one run per thread.
 * Immutable.
 *
 * @param outcomes in seed order
 */
public record SeedSweep(List<StalenessOutcome> outcomes) {

  public SeedSweep {
    outcomes = List.copyOf(outcomes);
  }

  /**
   * Runs {@code experiment} with consecutive seeds, starting at its own.
   *
   * @param seeds number of runs, at least 1
   * @param threads number of concurrent runs, at least 1
   */
  public static SeedSweep run(StalenessExperiment experiment, int seeds, int threads) {
    return run(experiment, seeds, threads, outcome -> {});
  }

  /**
   * Runs like {@link #run(StalenessExperiment, int, int)}, and passes each outcome to {@code
   * listener}, in seed order and on the calling thread.
   *
   * @throws IllegalStateException if the calling thread is interrupted; its interrupt flag stays
   *     set
   */
  public static SeedSweep run(
      StalenessExperiment experiment, int seeds, int threads, Consumer<StalenessOutcome> listener) {
    if (seeds < 1 || threads < 1) {
      throw new IllegalArgumentException(
          "a sweep needs at least 1 seed and 1 thread, not " + seeds + " and " + threads);
    }
    ExecutorService workers = Executors.newFixedThreadPool(threads, SeedSweep::worker);
    try {
      List<Future<StalenessOutcome>> runs = new ArrayList<>();
      for (int k = 0; k < seeds; k++) {
        StalenessExperiment seeded = experiment.withSeed(experiment.seed() + k);
        runs.add(workers.submit(() -> StalenessEngine.run(seeded)));
      }
      List<StalenessOutcome> outcomes = new ArrayList<>();
      for (Future<StalenessOutcome> run : runs) {
        outcomes.add(await(run));
        listener.accept(outcomes.get(outcomes.size() - 1));
      }
      return new SeedSweep(outcomes);
    } finally {
      workers.shutdownNow();
    }
  }

  /** Returns the mean of a function of the outcomes, with its standard error. */
  public Estimate estimate(ToDoubleFunction<StalenessOutcome> figure) {
    return Estimate.of(outcomes.stream().mapToDouble(figure).toArray());
  }

  /** Returns the mean of a measured metric over the runs, with its standard error. */
  public Estimate measured(ToDoubleFunction<StalenessFigures> figure) {
    return estimate(outcome -> figure.applyAsDouble(outcome.measured()));
  }

  /** Returns the mean of a metric's prediction, which varies with the seed if rates are random. */
  public double theory(ToDoubleFunction<StalenessFigures> figure) {
    return estimate(outcome -> figure.applyAsDouble(outcome.theory())).mean();
  }

  private static StalenessOutcome await(Future<StalenessOutcome> run) {
    try {
      return run.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a run of the sweep was under way", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException fault) {
        throw fault;
      }
      throw new IllegalStateException("a run of the sweep failed", e.getCause());
    }
  }

  private static Thread worker(Runnable work) {
    Thread thread = new Thread(work, "staleness-sweep");
    // Runs are not interruptible, and must not keep the JVM alive after an aborted sweep.
    thread.setDaemon(true);
    return thread;
  }
}
