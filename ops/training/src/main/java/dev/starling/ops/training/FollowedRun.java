package dev.starling.ops.training;

import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.process.ProcessMemory;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.ClusterOutcome;
import dev.starling.ops.results.MetricsRows;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.terminal.Console;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import java.util.BitSet;
import java.util.function.Consumer;

/**
 * A run in real time, from its submission until its models are written: shows how it stands, and
 * ends it when the user wishes so. To be closed after its place. Used by one thread, but for {@link
 * #onFault} and {@link #onEvent}.
 */
final class FollowedRun implements AutoCloseable {
  private static final int PERCENT = 100;

  private final TrainRequest request;
  private final RunDescription run;
  private final Interruption interruption;
  private final RunFollower follower;
  private final LiveView view;
  private final Console console;

  FollowedRun(TrainRequest request, Console console, Interruption interruption) {
    this.request = request;
    this.interruption = interruption;
    this.console = console;
    run = request.run();
    follower = RunFollower.patient(run.measuring().evaluationSeconds());
    view = new LiveView(console, run, request.quiet(), request.verbose());
  }

  /** Hears, on any thread, that the place cannot go on. */
  void onFault(Throwable thrown) {
    follower.onFault(thrown);
  }

  /**
   * Trains the run of {@code assembly}, with the print of its data, at {@code place}; all else as
   * for {@link Trainer#train}.
   */
  void train(
      RunAssembly assembly,
      ClusterAccess place,
      RunDirectory directory,
      RunObserver rows,
      Consumer<Outcome> finished)
      throws InterruptedException {
    place.submit(assembly.description(), this::onEvent);
    follow(assembly, place, directory, rows, finished);
  }

  /** Hears, on any thread, of a run that was submitted before. */
  void onEvent(RunEvent event) {
    follower.onEvent(event);
  }

  /** As {@link #train}, of a run that was submitted before and that this one hears of. */
  void follow(
      RunAssembly assembly,
      ClusterAccess place,
      RunDirectory directory,
      RunObserver rows,
      Consumer<Outcome> finished)
      throws InterruptedException {
    interruption.answerWith(() -> place.endRun(run.id()));
    rows.onCluster(place::status);
    RunResult result =
        follower.follow(
            progress -> {
              rows.onProgress(progress);
              rows.accept(MetricsRows.of(progress, run, ProcessMemory.now()));
              view.show(progress);
              if (interruption.isRequested()) {
                // The first request may have come before the coordinator knew the run.
                place.endRun(run.id());
              }
            },
            event -> {
              rows.onEvent(event.atSeconds(), event.text());
              view.tell(event);
            },
            share -> {
              String how =
                  "judging every learner's model: %d %%".formatted(Math.round(PERCENT * share));
              rows.onPhase(how);
              view.show(how, share);
            });
    interruption.note();
    rows.accept(MetricsRows.last(result.progress(), run, ProcessMemory.now()));
    LearnerModels models = new LearnerModels(directory, run.stages());
    RunResult scored = result;
    if (run.isStaged()) {
      place.readModels(result, models);
      scored = new StagedScores(assembly, directory).in(result);
    }
    finished.accept(new ClusterOutcome(run, scored, place.readLinks(run, result)));
    if (!run.isStaged()) {
      place.readModels(result, models);
    }
    models.finish(scored.validation(), request.average());
    BitSet missing = models.missing(run.learners());
    if (!missing.isEmpty()) {
      console
          .people()
          .println(
              "starling: there is no model of learners "
                  + missing
                  + ": they were away when the clocks stopped"
                  + (request.isAbandoned() ? ", or have left their nodes since" : ""));
    }
  }

  @Override
  public void close() {
    view.end();
    interruption.note();
  }
}
