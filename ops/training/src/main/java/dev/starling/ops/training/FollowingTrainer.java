package dev.starling.ops.training;

import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.terminal.Console;
import dev.starling.run.RunAssembly;
import dev.starling.rundir.RunDirectory;
import java.util.function.Consumer;

/**
 * Reattaches to a run that another process submitted to a long-running cluster, and fetches its
 * results. Not thread-safe.
 */
public final class FollowingTrainer implements Trainer {
  private final TrainRequest request;
  private final ClusterClient cluster;
  private final FollowedRun followed;
  private boolean hasStarted;

  /**
   * @param cluster closed once the results have been fetched
   */
  public FollowingTrainer(
      TrainRequest request, ClusterClient cluster, Console console, Interruption interruption) {
    this.request = request;
    this.cluster = cluster;
    followed = new FollowedRun(request, console, interruption);
  }

  /**
   * Takes over the subscription to the run's events.
   *
   * @return the coordinator's first reply, as for {@link ClusterClient#follow}
   */
  public RunEvent takeUp() {
    return cluster.follow(
        request.run().id(), request.run().checkpoints().part(), followed::onEvent);
  }

  /** In place of {@link #takeUp()}, takes an end that the caller has already read. */
  public void takeUp(RunEvent.Finished end) {
    followed.onEvent(end);
  }

  /** Returns whether {@link #train} has been called, and so this machine has the run's data. */
  public boolean hasStarted() {
    return hasStarted;
  }

  @Override
  public void train(
      RunAssembly assembly, RunDirectory directory, RunObserver rows, Consumer<Outcome> finished)
      throws InterruptedException {
    try (followed;
        cluster) {
      hasStarted = true;
      new FetchedRun(cluster, request.run(), directory).curve().forEach(rows);
      followed.follow(assembly, new RemoteCluster(cluster), directory, rows, finished);
    }
  }

  @Override
  public boolean outlivesClient() {
    return true;
  }
}
