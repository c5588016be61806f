package dev.starling.ops.local;

import dev.starling.ops.process.Interruption;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.training.RemoteTrainer;
import dev.starling.ops.training.RunObserver;
import dev.starling.ops.training.Trainer;
import dev.starling.run.RunAssembly;
import dev.starling.rundir.RunDirectory;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * Trains on a {@link LocalCluster} that it starts for the run. After a successful run the JVMs exit
 * while the caller evaluates the model, and {@link #close} waits for them. Used by one thread.
 */
public final class LocalTrainer implements Trainer, AutoCloseable {
  private final LocalCluster.Plan plan;
  private final TrainRequest request;
  private final Console console;
  private final Interruption interruption;

  /** Null unless the JVMs of a successful run are exiting. */
  private LocalCluster dismissed;

  public LocalTrainer(
      LocalCluster.Plan plan, TrainRequest request, Console console, Interruption interruption) {
    this.plan = plan;
    this.request = request;
    this.console = console;
    this.interruption = interruption;
  }

  @Override
  public void train(
      RunAssembly assembly, RunDirectory directory, RunObserver rows, Consumer<Outcome> finished)
      throws InterruptedException {
    LocalCluster cluster = LocalCluster.start(plan, directory.root(), request.timeline());
    try {
      new RemoteTrainer(request, cluster::connect, console, interruption)
          .failingOn(cluster.whenAllExited())
          .train(assembly, directory, rows, finished);
    } catch (InterruptedException | RuntimeException | Error fault) {
      // The caller may remove the directory in which the JVMs write their logs.
      CloseHelper.quietClose(cluster);
      throw fault;
    }
    cluster.dismiss();
    dismissed = cluster;
    if (request.timeline().isPresent()) {
      // Closing writes the timeline, which must not wait for the user to end --web.
      close();
    }
  }

  @Override
  public void close() {
    CloseHelper.close(dismissed);
    dismissed = null;
  }
}
