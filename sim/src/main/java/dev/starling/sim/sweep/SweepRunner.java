package dev.starling.sim.sweep;

import dev.starling.platform.Daemons;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.TrialResult;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Executes, in parallel, the runs of a sweep that have no row yet. Each run has its own engine, so
 * results do not depend on the number of threads. Called by one thread.
 */
public final class SweepRunner {
  private record Run(SweepPoint point, long seed) {}

  private record Ended(Run run, TrialResult result) {}

  private SweepRunner() {}

  public static void run(Experiment experiment, SweepRows rows, int jobs, SweepListener listener)
      throws InterruptedException {
    List<Run> open =
        experiment.points().stream()
            .flatMap(point -> point.seedValues().mapToObj(seed -> new Run(point, seed)))
            .filter(run -> !rows.has(run.point(), run.seed()))
            .toList();
    SweepInputs inputs = SweepInputs.open(rows, experiment, open.isEmpty(), listener);
    experiment.engine().resumeIn(rows.directory(), rows.release());
    double work = open.stream().mapToDouble(run -> run.point().trial().work()).sum();
    int total = experiment.runs();
    int done = total - open.size();
    listener.onRun(done, total, 0);
    // Runs are not interruptible, and must not keep the process alive after an aborted sweep.
    ExecutorService workers = Executors.newFixedThreadPool(jobs, Daemons.named("sweep"));
    try {
      CompletionService<Ended> ended = new ExecutorCompletionService<>(workers);
      open.forEach(run -> ended.submit(() -> new Ended(run, run.point().trial().run(run.seed()))));
      double made = 0;
      for (int i = 0; i < open.size(); i++) {
        Ended one = ended.take().get();
        inputs.requireUnchanged(one.run().point());
        rows.append(one.run().point(), one.run().seed(), one.result());
        made += one.run().point().trial().work();
        listener.onRun(++done, total, made / work);
      }
    } catch (ExecutionException e) {
      throw ExceptionUtils.asRuntimeException(e.getCause());
    } finally {
      workers.shutdownNow();
    }
  }
}
