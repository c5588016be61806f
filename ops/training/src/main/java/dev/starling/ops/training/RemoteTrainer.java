package dev.starling.ops.training;

import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.config.Hardware;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.terminal.Console;
import dev.starling.run.RunAssembly;
import dev.starling.rundir.RunDirectory;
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

  /**
   * @param cluster connects to the cluster; called when the run is about to start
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
      followed.train(assembly, new RemoteCluster(client), directory, rows, finished);
    }
  }

  @Override
  public boolean outlivesClient() {
    return true;
  }
}
