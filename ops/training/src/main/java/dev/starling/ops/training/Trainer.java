package dev.starling.ops.training;

import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.results.Outcome;
import dev.starling.run.RunAssembly;
import dev.starling.run.shard.TableWorkers;
import dev.starling.rundir.RunDirectory;
import java.util.Map;
import java.util.function.Consumer;

/** A backend that trains the learners of one run, locally or on a cluster. Not thread-safe. */
@FunctionalInterface
public interface Trainer {

  /**
   * Trains, and blocks until the run has finished and its models are written.
   *
   * @param assembly the run, with its data as loaded by this process
   * @param directory receives the models
   * @param rows receives progress, on the calling thread
   * @param finished receives the outcome on the calling thread, before anything else is written or
   *     closed, so that the metrics survive a failure of those steps; once more with the saved
   *     model's test predictions, if the hosts have them
   * @throws RunFailedException if there is no result
   */
  void train(
      RunAssembly assembly, RunDirectory directory, RunObserver rows, Consumer<Outcome> finished)
      throws InterruptedException;

  /** Returns whether the run continues if this process exits. */
  default boolean outlivesClient() {
    return false;
  }

  /** Returns the nodes that may have data of their own, by name. */
  default Map<String, TableWorkers.Node> nodes() {
    return Map.of();
  }
}
