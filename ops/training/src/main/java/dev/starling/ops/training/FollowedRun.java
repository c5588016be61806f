package dev.starling.ops.training;

import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.data.DataException;
import dev.starling.measure.LinkTable;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.process.ProcessMemory;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.AbsenceDiagnosis;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.terminal.LoadingLines;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TableWorkers;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.NpyFile;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Follows a real-time run from submission until its models are written: shows progress, and stops
 * the run at the user's request. Must be closed after the node or client that it uses. Not
 * thread-safe, except for {@link #onFault} and {@link #onEvent}.
 */
final class FollowedRun implements AutoCloseable {
  private static final int PERCENT = 100;

  private final TrainRequest request;
  private final RunDescription run;
  private final Interruption interruption;
  private final RunFollower follower;
  private final LiveView view;
  private final Console console;
  private Runnable startNotice = () -> {};
  private String shownPlace = "";

  FollowedRun(TrainRequest request, Console console, Interruption interruption) {
    this.request = request;
    this.interruption = interruption;
    this.console = console;
    run = request.run();
    follower = RunFollower.withReportInterval(run.measuring().evaluationSeconds());
    view = new LiveView(console, run, request.quiet(), request.verbose());
  }

  /** Sets a callback that runs once, when the run no longer needs this process. */
  void onAccepted(Runnable notice) {
    startNotice =
        () -> {
          view.end();
          notice.run();
        };
  }

  /** See {@link RunFollower#waitWhile}. */
  void waitWhile(BooleanSupplier condition) {
    follower.waitWhile(condition);
  }

  /** Reports a fatal error of the node. Callable from any thread. */
  void onFault(Throwable thrown) {
    follower.onFault(thrown);
  }

  /**
   * Submits the run of {@code assembly}, with its data fingerprint, to {@code place} and follows
   * it. The other parameters are those of {@link Trainer#train}.
   */
  void train(
      RunAssembly assembly,
      ClusterAccess place,
      RunDirectory directory,
      RunObserver rows,
      Consumer<Outcome> finished)
      throws InterruptedException {
    place.submit(assembly.description(), directory, this::onEvent);
    follow(assembly, place, directory, rows, finished);
  }

  /** Receives an event of the submitted run. Callable from any thread. */
  void onEvent(RunEvent event) {
    follower.onEvent(event);
  }

  /** Follows, like {@link #train}, an already submitted run whose events reach {@link #onEvent}. */
  void follow(
      RunAssembly assembly,
      ClusterAccess place,
      RunDirectory directory,
      RunObserver rows,
      Consumer<Outcome> finished)
      throws InterruptedException {
    interruption.answerWith(() -> place.endRun(run.id()));
    rows.onCluster(place::status);
    follower.onLoading(node -> {
      String line =
          LoadingLines.line(
              "node "
                  + node.node()
                  + (node.isReceiving() ? " is receiving the data" : " is reading the data"),
              node.share());
      view.showLoading(line);
      if (interruption.isRequested()) {
        place.endRun(run.id());
      }
    });
    follower.onQueued(queued -> {
      showPlace(queued);
      if (interruption.isRequested()) {
        place.endRun(run.id());
      }
    });
    follower.onAccepted(() -> {
      startNotice.run();
      interruption.allowExitOnHangUp();
    });
    view.countEpochs(assembly.epochsPerUpdate());
    RunResult result = awaitResult(place, rows);
    interruption.note();
    LearnerModels models = new LearnerModels(directory, run.stages());
    RunResult scored = result;
    if (run.isStaged()) {
      place.readModels(result, models);
      models.requireWholeReplica(uncollected(run, models, result));
      scored = new StagedScores(assembly, directory).in(result);
    }
    rows.accept(lastRow(scored));
    LinkTable links = place.readLinks(run, result);
    Outcome outcome = Outcome.of(run, scored, links);
    finished.accept(outcome);
    if (!run.isStaged()) {
      place.readModels(result, models);
    }
    Optional<Integer> saved = models.finish(scored.validation(), request.average());
    if (assembly.shards().isPresent() && result.failure().isEmpty()) {
      saved
          .flatMap(
              learner -> scoreAllRows(assembly, learner, directory, place.tableWorkers(result)))
          .ifPresent(all ->
              finished.accept(Outcome.of(run, all.in(result), links).with(all.predictions())));
    } else if (!run.isStaged()) {
      saved
          .flatMap(learner ->
              outcome.withPredictions(assembly, learner, place.readPredictions(result, learner)))
          .ifPresent(finished);
    }
    release(place, run, result, models, console);
  }

  private void showPlace(RunEvent.Queued queued) {
    String line =
        "run %s waits at place %d while run %s of %s is in progress; Ctrl-C leaves the queue"
            .formatted(
                run.id(),
                queued.place(),
                queued.current().part().runId(),
                queued.current().owner());
    if (!line.equals(shownPlace)) {
      shownPlace = line;
      console.note(line);
    }
  }

  private RunResult awaitResult(ClusterAccess place, RunObserver rows) throws InterruptedException {
    try {
      return follower.follow(
          progress -> {
            rows.onProgress(progress);
            rows.accept(MetricsRow.of(progress, run, ProcessMemory.now()));
            view.show(progress);
            if (interruption.isRequested()) {
              // Repeat the request: the first may have arrived before the coordinator knew the
              // run.
              place.endRun(run.id());
            }
          },
          event -> {
            rows.onEvent(event.atSeconds(), event.text());
            view.tell(event);
          },
          share -> {
            String how =
                "evaluating every learner's model: %d %%".formatted(Math.round(PERCENT * share));
            rows.onPhase(how);
            view.show(how, share);
          });
    } catch (RunFailedException failure) {
      if (!(failure instanceof LostContactException)) {
        place.release(run, List.of());
      }
      throw failure;
    }
  }

  /** Lets the nodes delete the results that have been written, and names those that have not. */
  static void release(
      ClusterAccess place,
      RunDescription run,
      RunResult result,
      LearnerModels models,
      Console console) {
    BitSet missing = uncollected(run, models, result);
    place.release(run, missing.stream().boxed().toList());
    if (!missing.isEmpty()) {
      console.note(
          "no model was collected from learners "
              + missing
              + ": their nodes have stopped since training ended; once they are back, starling fetch gets those models");
    }
  }

  /** Leaves out the learners that were absent at the end, which the summary reports. */
  private static BitSet uncollected(RunDescription run, LearnerModels models, RunResult result) {
    BitSet missing = models.missing(run.learners());
    missing.andNot(AbsenceDiagnosis.absent(run.learners(), run.stages(), result.test()));
    return missing;
  }

  /** Returns empty after a failure, which must not cost the run its other results. */
  private Optional<ShardedScores> scoreAllRows(
      RunAssembly assembly, int learner, RunDirectory directory, TableWorkers workers) {
    view.end();
    float[] theta = NpyFile.read(directory.model());
    try {
      return Optional.of(
          LoadingLines.during(
              console,
              request.quiet(),
              "scoring the test set",
              () -> ShardedScores.of(assembly, learner, theta, workers)));
    } catch (DataException error) {
      console.warn("the test scores are those of a sample: " + error.getMessage());
      return Optional.empty();
    }
  }

  private MetricsRow lastRow(RunResult result) {
    // The final row may follow the previous one so closely that its rates are noise.
    MetricsRow row = MetricsRow.of(result.progress(), run, ProcessMemory.now()).withoutRates();
    // No node holds a whole replica, so a staged run is evaluated only at its end.
    return run.isStaged()
        ? row.withScores(result.validation())
            .with(MetricsColumn.CONSENSUS_RMS, result.consensusRms())
        : row;
  }

  @Override
  public void close() {
    view.end();
    interruption.note();
  }
}
