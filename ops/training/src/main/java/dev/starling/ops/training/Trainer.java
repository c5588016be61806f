package dev.starling.ops.training;

import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.results.Outcome;
import dev.starling.run.RunAssembly;
import dev.starling.rundir.RunDirectory;
import java.util.function.Consumer;

/** Lets the learners of one run train, somewhere. Used by one thread. */
@FunctionalInterface
public interface Trainer {

  /**
   * Returns when the run has ended and its models are written.
   *
   * @param assembly the run, with its data as this process has read them
   * @param directory takes the models
   * @param rows hears how the run stands, on this thread
   * @param finished hears what came of it, on this thread, before anything more is written or
   *     closed: that may fail, and the numbers should be safe then
   * @throws RunFailedException when there is no result
   */
  void train(
      RunAssembly assembly, RunDirectory directory, RunObserver rows, Consumer<Outcome> finished)
      throws InterruptedException;

  /** Whether the run goes on when the process that follows it ends. */
  default boolean goesOnAlone() {
    return false;
  }
}
