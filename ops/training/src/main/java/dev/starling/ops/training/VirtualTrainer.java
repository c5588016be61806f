package dev.starling.ops.training;

import dev.starling.learning.Learner;
import dev.starling.measure.LastLearners;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ScoredModels;
import dev.starling.metrics.MetricsRow;
import dev.starling.model.Evaluation;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.results.RunEvaluator;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.terminal.WorkProgress;
import dev.starling.params.ParameterVector;
import dev.starling.run.RunAssembly;
import dev.starling.rundir.RunDirectory;
import dev.starling.sim.LearnerTimeline;
import dev.starling.sim.VirtualCluster;
import dev.starling.sim.VirtualOptions;
import dev.starling.sim.VirtualOutcome;
import dev.starling.sim.VirtualRun;
import dev.starling.sim.VirtualRunListener;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.agrona.concurrent.NanoClock;

/**
 * Trains in virtual time, on the calling thread. Not thread-safe.
 *
 * @param clock the real time, which decides only when the {@link LatestModels} are saved
 */
public record VirtualTrainer(
    TrainRequest request,
    VirtualOptions options,
    Console console,
    Interruption interruption,
    NanoClock clock)
    implements Trainer {

  @Override
  public void train(
      RunAssembly assembly, RunDirectory directory, RunObserver rows, Consumer<Outcome> finished) {
    LearnerModels models = new LearnerModels(directory, request.run().stages());
    SaveBudget budget = new SaveBudget();
    AtomicReference<IntFunction<float[]>> predictions = new AtomicReference<>();
    LatestModels latest =
        new LatestModels(
            directory,
            request.run().learners(),
            budget,
            () -> new RunEvaluator(assembly).describeLatestModel(directory),
            console::warn,
            clock);
    // The simulation polls for a stop request at each metrics row.
    interruption.note();
    try (TimelineOutput timeline =
            TimelineOutput.ofLearners(console, request.timeline(), LearnerTimeline::threadName);
        WorkProgress view = WorkProgress.on(console, "virtual time", request.quiet())) {
      VirtualOutcome outcome =
          VirtualRun.run(
              assembly,
              options,
              new VirtualRunListener() {
                @Override
                public void onPlaced(VirtualCluster cluster) {
                  budget.expect(modelBytes(cluster));
                  if (request.timeline().isPresent()) {
                    LearnerTimeline.follow(cluster, timeline.timeline());
                  }
                }

                @Override
                public void onRow(MetricsRow row, double share) {
                  rows.accept(row);
                  view.show(share, request.verbose() ? line(row) : plain(row));
                }

                @Override
                public void onStepped(IntFunction<ParameterVector> current) {
                  latest.poll(current);
                }

                @Override
                public void onScored(
                    VirtualCluster cluster, ScoredModels scored, Evaluation ofMean) {
                  latest.onScored(scored.scores());
                }

                @Override
                public void onLast(LastLearners last) {
                  rows.onLast(last);
                }

                @Override
                public int onScored(List<LearnerScore> validation) {
                  return models.expect(validation);
                }

                @Override
                public void onStopped(Learner learner) {
                  models.keep(learner);
                }

                @Override
                public void onPredicted(IntFunction<float[]> byLearner) {
                  predictions.set(byLearner);
                }

                @Override
                public boolean needsWholeValidationSet() {
                  return false;
                }

                @Override
                public Optional<NanoClock> clockOfAllCores() {
                  return Optional.of(clock);
                }

                @Override
                public boolean isInterrupted() {
                  return interruption.isRequested();
                }
              });
      Outcome ended = Outcome.of(outcome);
      finished.accept(ended);
      Optional<Integer> saved = models.finish(outcome.measured().validation(), request.average());
      latest.removeOutdated(models.missing(request.run().learners()), saved.isPresent());
      saved
          .flatMap(
              learner -> ended.withPredictions(assembly, learner, predictions.get().apply(learner)))
          .ifPresent(finished);
    }
  }

  /** With stages, the first learners together hold one model. */
  private long modelBytes(VirtualCluster cluster) {
    return cluster.live().stream()
        .limit(request.run().stages())
        .mapToLong(id -> (long) Float.BYTES * cluster.learner(id).parameters().length())
        .sum();
  }

  private String plain(MetricsRow row) {
    return PlainLine.of(row, request.run().learners());
  }

  /** Formats the verbose progress line, which includes staleness. */
  public static String line(MetricsRow row) {
    return LiveLine.of(row);
  }
}
