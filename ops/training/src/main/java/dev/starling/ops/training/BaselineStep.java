package dev.starling.ops.training;

import dev.starling.baseline.BaselineCache;
import dev.starling.baseline.BaselineKey;
import dev.starling.baseline.BaselineRunner;
import dev.starling.baseline.Baselines;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.terminal.WorkProgress;
import dev.starling.platform.Platform;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.summary.RunEnd;
import dev.starling.summary.RunMeasurements;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Computes a run's centralised and local-only baselines, with as many updates as each learner made,
 * and shows progress. Skipped if the data stay on their nodes or are sharded, since no process has
 * them all, or if the model is split into stages, since it may not fit one machine. The user can
 * cancel with Ctrl-C or on the live page. Not thread-safe.
 *
 * <p>Unless {@code run.updates} is a number, the baselines are cut as {@code bounds.enabled}
 * describes. Under the plateau schedule, they get a fifth of the run's updates divided by the
 * number of learners, and at least {@value #MIN_PLATEAU_LIMIT_IN_ALL} updates in all. With clients,
 * only that schedule cuts them; the summary then has the clients' baseline scores, but shows no
 * gain. Under {@code run.from}, a baseline may keep the start model as the run does.
 */
final class BaselineStep {
  private static final String WHAT = "training the centralised and local-only baselines";
  private static final long LINE_NANOS = 5_000_000_000L;
  private static final int PERCENT = 100;
  private static final double LONG_SECONDS = 45;
  private static final long MIN_LIMIT_PER_LEARNER = 2000;
  private static final long LIMIT_IN_ALL = 32_000;

  /** These updates take little time beside the start of a run. */
  private static final long MIN_PLATEAU_LIMIT_IN_ALL = 200;

  /** The batch size up to which {@link #LIMIT_IN_ALL} holds; larger batches get as many rows. */
  private static final int BATCH_OF_LIMIT = 32;

  private final TrainRequest request;
  private final Console console;
  private final RunDisplay page;
  private final double nsPerSample;
  private long lastLineNs;

  /**
   * @param nsPerSample the time that the run took to train on one sample, on one thread
   */
  BaselineStep(TrainRequest request, Console console, RunDisplay page, double nsPerSample) {
    this.nsPerSample = nsPerSample;
    this.request = request;
    this.console = console;
    this.page = page;
  }

  /** Returns the baselines; null if they are impossible, disabled or cancelled. */
  Baselines run(RunAssembly assembly, Outcome outcome, Interruption interruption) {
    boolean canBe =
        !request.run().data().placement().isLocal()
            && !request.run().isStaged()
            && assembly.shards().isEmpty();
    if (!canBe || !request.config().baselinesEnabled() || interruption.isRequested()) {
      return null;
    }
    Thread waiting = Thread.currentThread();
    interruption.answerWith(waiting::interrupt);
    try {
      return withinLimit(assembly, outcome);
    } catch (InterruptedException enough) {
      return null;
    } finally {
      interruption.note();
      // Clear an interrupt that arrived as the last baseline finished: it would break the writing
      // of the results.
      Thread.interrupted();
    }
  }

  /**
   * Shortens the baselines of a long run, which would take twice its processor time on one machine.
   */
  private Baselines withinLimit(RunAssembly assembly, Outcome outcome) throws InterruptedException {
    long[] updates = budgets(outcome.measured());
    int batch = Math.max(BATCH_OF_LIMIT, request.run().steps().batch());
    boolean endsOnPlateau = request.run().endsOnPlateau();
    long mean = Math.max(1, Arrays.stream(updates).sum() / updates.length);
    long limit =
        endsOnPlateau
            ? limitAfterPlateau(mean, updates.length)
            : Math.max(
                MIN_LIMIT_PER_LEARNER, LIMIT_IN_ALL * BATCH_OF_LIMIT / batch / updates.length);
    // A client's gain compares its model with a baseline of the same length, which a run
    // of open length cannot afford.
    if ((!endsOnPlateau && !assembly.partitions().clientNames().isEmpty())
        || request.config().statesUpdates()
        || Arrays.stream(updates).sum() <= limit * updates.length) {
      return findOrCompute(endsOnPlateau ? assembly.limitedTo(mean) : assembly, outcome, updates);
    }
    Arrays.fill(updates, limit);
    Baselines shortened = findOrCompute(assembly.limitedTo(limit), outcome, updates);
    return new Baselines(shortened.centralised(), shortened.isolated(), limit);
  }

  /**
   * Returns the updates per learner with which the baselines take about a fifth of the training
   * time. The centralised baseline computes the gradients of all learners on one thread.
   */
  private static long limitAfterPlateau(long meanUpdates, int learners) {
    return Math.max(1, Math.max(MIN_PLATEAU_LIMIT_IN_ALL, meanUpdates / 5) / learners);
  }

  private Baselines findOrCompute(RunAssembly assembly, Outcome outcome, long[] updates)
      throws InterruptedException {
    // A model whose code may change between runs has no cache key.
    Optional<BaselineKey> key = BaselineKey.of(assembly, updates, outcome.measured().seconds());
    BaselineCache cache =
        new BaselineCache(
            request.config().baselineCache().orElseGet(() -> Platform.userCache("bounds")));
    Optional<Baselines> known = key.flatMap(cache::find);
    if (known.isPresent()) {
      return known.get();
    }
    Baselines bounds = compute(assembly, updates, outcome.measured().seconds());
    if (key.isPresent()) {
      store(cache, key.get(), bounds);
    }
    return bounds;
  }

  /**
   * Returns the updates of each learner in the baselines. A shared limit is divided equally: a
   * learner alone needs the whole learning-rate schedule, and equal runs then share a cache entry.
   */
  private static long[] budgets(RunMeasurements measured) {
    RunDescription run = measured.run();
    long[] updates = new long[run.learners()];
    if (run.limits().areUpdatesShared()) {
      long limit = measured.last().anneal().shorten(run.limits().updates());
      long mean = measured.last().updatesTotal() / run.learners();
      Arrays.fill(updates, measured.end() == RunEnd.UPDATES ? limit : Math.min(limit, mean));
    } else {
      // Departed learners count as 0 updates.
      measured.validation().forEach(score -> updates[score.learner()] = score.updates());
    }
    return updates;
  }

  private Baselines compute(RunAssembly assembly, long[] updates, double seconds)
      throws InterruptedException {
    int threads = Runtime.getRuntime().availableProcessors();
    lastLineNs = SystemNanoClock.INSTANCE.nanoTime();
    page.enter(WHAT, "Skip the baselines");
    if (!request.quiet()) {
      double expectedSeconds =
          BaselineRunner.longestThreadSamples(assembly, updates, threads) * nsPerSample / 1e9;
      console.people().println(WHAT + duration(expectedSeconds) + "; Ctrl-C skips them");
    }
    try (WorkProgress view = WorkProgress.on(console, "comparing", request.quiet())) {
      return BaselineRunner.run(
          assembly,
          updates,
          seconds,
          threads,
          share -> {
            page.advance(share);
            view.show(share, "");
            tell(share);
          });
    }
  }

  static String duration(double seconds) {
    return seconds >= LONG_SECONDS
        ? ", which takes about %d min".formatted(Math.max(1, Math.round(seconds / 60)))
        : "";
  }

  /** Prints a periodic progress line if there is no terminal for a progress bar. */
  private void tell(double share) {
    long nowNs = SystemNanoClock.INSTANCE.nanoTime();
    if (!console.isTerminal() && !request.quiet() && nowNs - lastLineNs >= LINE_NANOS) {
      lastLineNs = nowNs;
      console.people().println("%3d %%  baselines".formatted(Math.round(PERCENT * share)));
    }
  }

  private void store(BaselineCache cache, BaselineKey key, Baselines bounds) {
    try {
      cache.store(key, bounds);
    } catch (IOException fault) {
      console.note("cannot cache the baselines for the next run: " + fault.getMessage());
    }
  }
}
