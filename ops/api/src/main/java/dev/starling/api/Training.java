package dev.starling.api;

import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.config.Hardware;
import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.measure.RunProgress;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.resume.StoppedRun;
import dev.starling.ops.runs.RunId;
import dev.starling.ops.training.RemoteTrainer;
import dev.starling.ops.training.RunDisplay;
import dev.starling.ops.training.RunObserver;
import dev.starling.ops.training.Trainer;
import dev.starling.ops.training.TrainingRun;
import dev.starling.platform.Daemons;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TableWorkers;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.SavedModel;
import dev.starling.summary.RunSummary;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handle to a submitted training. Thread-safe. */
public final class Training {
  private static final Logger LOG = LoggerFactory.getLogger(Training.class);
  private static final long TIMEOUT_MILLIS = 500;

  private final List<Consumer<TrainingProgress>> listeners = new CopyOnWriteArrayList<>();
  private final CompletableFuture<TrainingResult> result = new CompletableFuture<>();

  /** Stop request. Until there is something to save, a request interrupts the training thread. */
  private final Interruption interruption = new Interruption(this::interrupt);

  private final Thread thread;

  /** Completes once the training has released everything in this process, whatever its outcome. */
  private final CompletableFuture<Void> over = new CompletableFuture<>();

  private Training(
      Supplier<TrainRequest> request,
      Supplier<ClusterClient> cluster,
      TemporaryFolder folder,
      Future<Void> before) {
    thread = Daemons.create("starling-training", () -> run(request, cluster, folder, before));
  }

  /**
   * Validates the plan and starts the training's thread.
   *
   * @param isStandalone whether this process trains alone
   * @param cluster connects to the cluster that will train
   * @param hardware asked when this training starts, since nodes may join while it waits
   * @param before completes when this training may start
   */
  static Training begin(
      TrainingPlan plan,
      boolean isStandalone,
      Supplier<ClusterClient> cluster,
      Supplier<Hardware> hardware,
      Future<Void> before) {
    TemporaryFolder folder = TemporaryFolder.create();
    try {
      TrainRequest request = request(plan, isStandalone, folder.path());
      Training training = new Training(() -> request.on(hardware), cluster, folder, before);
      training.thread.start();
      return training;
    } catch (UncheckedIOException fault) {
      folder.close();
      throw StarlingException.of(fault);
    } catch (RuntimeException fault) {
      folder.close();
      throw fault;
    }
  }

  private static TrainRequest request(TrainingPlan plan, boolean isStandalone, Path folder) {
    List<String> keys = new ArrayList<>(List.of("bounds.enabled=false"));
    // Skip the report if the run directory will be deleted anyway.
    keys.add("output.report=" + (plan.directory() != null));
    Map<String, String> set = plan.keys(folder);
    if ("refuse".equals(set.get("data.missing"))) {
      plan.data().requireNoMissingValues();
    }
    set.forEach((key, value) -> keys.add(key + "=" + value));
    keys.add("data.source=" + plan.data().nameIn(folder));
    RunConfig config = RunConfig.load(Optional.empty(), keys);
    config.requireRealTime();
    config.warnings(RunCommand.TRAIN).forEach(LOG::warn);
    RunDescription run = config.describe();
    run = run.withId(RunId.next(run.seed()));
    Path directory = plan.directory() == null ? folder.resolve("run") : plan.directory();
    // Samples and networks from memory lie in the temporary folder, where no later process looks.
    if (isStandalone
        && plan.directory() != null
        && StoppedRun.isResumable(run)
        && folder.toFile().list().length == 0) {
      run = run.withCheckpoints(StoppedRun.inside(directory, run.checkpoints().onOneMachine()));
    }
    return new TrainRequest(
        config,
        run,
        directory,
        false,
        false,
        true,
        false,
        false,
        run.id(),
        List.of(),
        "",
        Optional.empty(),
        Optional.empty(),
        null);
  }

  private void run(
      Supplier<TrainRequest> request,
      Supplier<ClusterClient> cluster,
      TemporaryFolder folder,
      Future<Void> before) {
    try (folder) {
      before.get();
      result.complete(train(request.get(), cluster));
    } catch (InterruptedException | ExecutionException | RuntimeException | Error fault) {
      result.completeExceptionally(
          interruption.isRequested()
              ? new CancellationException("training was stopped before it had a result")
              : StarlingException.of(fault));
    } finally {
      over.complete(null);
    }
  }

  private TrainingResult train(TrainRequest request, Supplier<ClusterClient> cluster)
      throws InterruptedException {
    AtomicReference<ClusterClient> client = new AtomicReference<>();
    Supplier<ClusterClient> once =
        () -> {
          if (client.get() == null) {
            client.set(cluster.get());
          }
          return client.get();
        };
    RemoteTrainer remote =
        new RemoteTrainer(request, () -> reach(once), SilentConsole.CONSOLE, interruption);
    Trainer observed =
        new Trainer() {
          @Override
          public void train(
              RunAssembly assembly,
              RunDirectory directory,
              RunObserver rows,
              Consumer<Outcome> finished)
              throws InterruptedException {
            remote.train(
                assembly, directory, new ProgressForwarder(rows, Training.this::tell), finished);
          }

          @Override
          public Map<String, TableWorkers.Node> nodes() {
            return remote.nodes();
          }
        };
    try {
      new TrainingRun(request, observed, () -> RunDisplay.NONE, SilentConsole.CONSOLE, interruption)
          .execute();
    } finally {
      // A run that fails after the survey of the nodes has not closed the client.
      Optional.ofNullable(client.get()).ifPresent(ClusterClient::close);
    }
    return readResult(request.directory());
  }

  /**
   * Connects to the cluster unless a stop was requested meanwhile. A run submitted after the stop
   * would never be ended and would block other runs.
   */
  private ClusterClient reach(Supplier<ClusterClient> cluster) {
    ClusterClient client = cluster.get();
    if (interruption.isRequested()) {
      client.close();
      throw new CancellationException();
    }
    return client;
  }

  private static TrainingResult readResult(Path run) {
    RunDirectory directory = RunDirectory.open(run);
    RunSummary summary = directory.readSummary();
    if (!Files.exists(directory.model())) {
      throw new StarlingException(
          "no learner has a model: " + String.join("; ", TrainingResult.problems(summary)), null);
    }
    return TrainingResult.of(new TrainedModel(SavedModel.read(run)), summary);
  }

  private void tell(TrainingProgress progress) {
    for (Consumer<TrainingProgress> listener : List.copyOf(listeners)) {
      try {
        listener.accept(progress);
      } catch (RuntimeException fault) {
        listeners.remove(listener);
        LOG.warn(
            "A training listener threw an exception and will receive no more progress" + " updates",
            fault);
      }
    }
  }

  private void interrupt() {
    thread.interrupt();
  }

  CompletableFuture<Void> over() {
    return over;
  }

  /**
   * Cancels the training without a result and blocks until it has released everything in this
   * process.
   */
  void abandon() {
    result.completeExceptionally(
        new CancellationException("the node was closed before training finished"));
    // Without a stop request the cluster's other nodes would keep training.
    interruption.request();
    boolean wasInterrupted = false;
    while (thread.isAlive()) {
      thread.interrupt();
      try {
        thread.join(TIMEOUT_MILLIS);
      } catch (InterruptedException later) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Adds a progress listener. It is called about once a second on a training thread, which blocks
   * until the listener returns. A listener that throws is removed.
   *
   * @return this training
   */
  public Training onProgress(Consumer<TrainingProgress> listener) {
    listeners.add(listener);
    return this;
  }

  /**
   * Asks the learners to stop now; the result holds the models trained so far. If the learners have
   * not started yet, there is no result and {@link #await} throws a {@link CancellationException}.
   */
  public void stop() {
    interruption.request();
  }

  /** Returns a future of the result, which fails in the same cases as {@link #await}. */
  public CompletableFuture<TrainingResult> result() {
    return result.copy();
  }

  /**
   * Blocks until the result is available. An interrupt ends the wait and leaves the interrupt flag
   * set; the training continues.
   *
   * @throws CancellationException if the training was stopped, or its node closed, before it had a
   *     result
   * @throws StarlingException if the training failed, another user stopped it, or the wait was
   *     interrupted
   */
  public TrainingResult await() {
    try {
      return result.get();
    } catch (CancellationException cancelled) {
      // The future wraps the exception that says why.
      throw cancelled.getCause() instanceof CancellationException own ? own : cancelled;
    } catch (InterruptedException asked) {
      Thread.currentThread().interrupt();
      throw new StarlingException(
          "interrupted while waiting for the result; training continues until stop() is"
              + " called",
          asked);
    } catch (ExecutionException fault) {
      throw StarlingException.of(fault.getCause());
    }
  }

  /**
   * Run observer that forwards every event to {@code rows} and also reports each metrics row to the
   * application's progress listener.
   */
  private record ProgressForwarder(RunObserver rows, Consumer<TrainingProgress> listener)
      implements RunObserver {
    @Override
    public void accept(MetricsRow row) {
      rows.accept(row);
      listener.accept(TrainingProgress.of(row));
    }

    @Override
    public void onProgress(RunProgress progress) {
      rows.onProgress(progress);
    }

    @Override
    public void onEvent(double atSeconds, String text) {
      rows.onEvent(atSeconds, text);
    }

    @Override
    public void onCluster(Supplier<ClusterStatus> status) {
      rows.onCluster(status);
    }
  }
}
