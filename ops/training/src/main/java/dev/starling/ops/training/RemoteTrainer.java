package dev.starling.ops.training;

import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.config.Hardware;
import dev.starling.data.source.SourceFiles;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.terminal.Console;
import dev.starling.run.RunAssembly;
import dev.starling.run.shard.TableWorkers;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.NumberFormats;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Submits a run to a long-running cluster, follows it, and fetches its results. Not thread-safe.
 */
public final class RemoteTrainer implements Trainer {
  private final TrainRequest request;
  private final Supplier<ClusterClient> cluster;
  private final Console console;
  private final Interruption interruption;
  private CompletionStage<String> clusterLost = new CompletableFuture<>();
  private Optional<Runnable> startNotice = Optional.empty();

  /**
   * @param cluster connects to the cluster when the run is about to start; must return the same
   *     client if called again
   */
  public RemoteTrainer(
      TrainRequest request,
      Supplier<ClusterClient> cluster,
      Console console,
      Interruption interruption) {
    this.request = request;
    this.cluster = cluster;
    this.console = console;
    this.interruption = interruption;
  }

  /** Makes the run fail as soon as {@code cause} completes, without waiting for a timeout. */
  public RemoteTrainer failingOn(CompletionStage<String> cause) {
    clusterLost = cause;
    return this;
  }

  /** Sets a callback that runs once, when the run no longer needs this process. */
  void onAccepted(Runnable notice) {
    startNotice = Optional.of(notice);
  }

  /** Asks a cluster for its reachable nodes. */
  public static Hardware hardware(ClusterClient cluster) {
    return new Hardware(
        cluster.status().nodes().stream()
            .filter(NodeStatus::isReachable)
            .map(NodeStatus::capacity)
            .toList(),
        true);
  }

  @Override
  public void train(
      RunAssembly assembly, RunDirectory directory, RunObserver rows, Consumer<Outcome> finished)
      throws InterruptedException {
    try (FollowedRun followed = new FollowedRun(request, console, interruption);
        ClusterClient client = cluster.get()) {
      if (assembly.description().data().isSent() && !request.quiet()) {
        long bytes = SourceFiles.bytesOf(request.run().data().here());
        console.note(
            "sending " + NumberFormats.bytes(bytes) + " of data to each node that lacks them");
      }
      followed.waitWhile(client::isWorthWaiting);
      startNotice.ifPresent(followed::onAccepted);
      clusterLost.thenAccept(cause -> followed.onEvent(new RunEvent.Failed(cause)));
      followed.train(assembly, new RemoteCluster(client), directory, rows, finished);
    }
  }

  @Override
  public boolean outlivesClient() {
    return true;
  }

  @Override
  public Map<String, TableWorkers.Node> nodes() {
    return cluster.get().tableReaders();
  }
}
