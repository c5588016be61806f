package dev.starling.ops.command;

import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.client.Owner;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.messages.StoredOutcome;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.resume.DetachedRun;
import dev.starling.ops.resume.EarlierRun;
import dev.starling.ops.resume.ResumeNote;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.text.SummaryText;
import dev.starling.ops.training.ClusterStorage;
import dev.starling.ops.training.FetchedRun;
import dev.starling.ops.training.FollowingTrainer;
import dev.starling.ops.training.RunDisplay;
import dev.starling.ops.training.RunFollower;
import dev.starling.ops.training.TrainingRun;
import dev.starling.python.StoredCode;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.RunLock;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SummaryJson;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Fetches a run's results from the nodes of a cluster. Unlike {@code train --resume}, it needs no
 * run directory, and neither displaces an attached submitter nor stops the run at Ctrl-C.
 *
 * @param clusterOptions name the cluster in a suggested command
 */
record ClusterFetch(
    ClusterClient cluster,
    String clusterOptions,
    String runId,
    boolean isJson,
    Console console,
    Interruption interruption) {
  private static final long POLL_MILLIS = 500;

  /**
   * @param force whether the nodes also delete another user's results, or those without models
   */
  ExitCode into(Path out, boolean force) throws InterruptedException {
    boolean isSubmitters = holdsRun(RunDirectory.at(out));
    StoredOutcome outcome = awaitOutcome();
    if (!force && !Owner.isSameUser(outcome.owner(), cluster.owner())) {
      cluster.leaveResults();
      console.note(
          "fetching a copy; the nodes keep the results for "
              + outcome.owner()
              + ", unless you add --force");
    }
    if (!(outcome.finalEvent() instanceof RunEvent.Finished end)) {
      cluster.release(outcome.run(), List.of());
      throw RunFollower.failureOf(outcome.finalEvent(), null);
    }
    if (!end.result().hasModels()) {
      if (force) {
        cluster.release(outcome.run(), List.of());
      }
      throw new RunFailedException("no node with a model of run " + runId + " is reachable", null);
    }
    RunDescription run = outcome.run();
    if (run.checkpoints().restarts() > 0) {
      console.note("run " + runId + " has ended in its " + run.checkpoints().restartText());
    }
    if (!run.pythonCode().isEmpty()) {
      StoredCode.requireTrust(Path.of(runId), "a model, an algorithm or a data set", "");
    }
    FetchedRun fetched = new FetchedRun(cluster, run, RunDirectory.at(out));
    if (!isSubmitters) {
      try (RunLock held = RunLock.claimEmpty(fetched.directory())) {
        fetched.downloadSubmittedFiles();
      }
    }
    FollowingTrainer trainer = null;
    try {
      EarlierRun begun =
          DetachedRun.find(out, ClusterStorage.of(() -> cluster, console, false).data())
              .orElseThrow(() ->
                  new RunFailedException(out + " already has results: choose another --out", null));
      TrainRequest request = TrainRequest.toFetch(begun, isJson);
      trainer = new FollowingTrainer(request, cluster, console, interruption);
      trainer.takeUp(end);
      TrainingRun writing =
          new TrainingRun(request, trainer, () -> RunDisplay.NONE, console, interruption);
      writing.nameCluster(clusterOptions);
      return writing.execute();
    } catch (IllegalArgumentException lacking) {
      // The stages of a pipeline are scored, and so a model is chosen, only where the data are.
      if ((trainer != null && trainer.hasStarted()) || run.isStaged()) {
        throw lacking;
      }
      console.note("no report and no baselines, because " + lacking.getMessage());
      return withoutData(fetched, end.result());
    }
  }

  private boolean holdsRun(RunDirectory directory) {
    return Files.isRegularFile(directory.resume()) && ResumeNote.read(directory).id().equals(runId);
  }

  private StoredOutcome awaitOutcome() {
    if (cluster.awaitCoordinator().queued(runId).isPresent()) {
      console.note("waiting for run " + runId + " to end; Ctrl-C does not stop it");
      while (cluster.awaitCoordinator().queued(runId).isPresent()) {
        new SleepingMillisIdleStrategy(POLL_MILLIS).idle();
      }
    }
    return cluster.stored(runId).outcome().orElseThrow(this::withoutOutcome);
  }

  /** A run that was stopped in the queue has an outcome only after its turn. */
  private RuntimeException withoutOutcome() {
    return cluster.follow(runId, 0, event -> {}) instanceof RunEvent.Refused refused
        ? RunFollower.failureOf(refused, null)
        : new IllegalArgumentException(
            "no reachable node has results of run %s: they have been fetched, or the id is wrong; see starling status %s"
                .formatted(runId, clusterOptions));
  }

  private ExitCode withoutData(FetchedRun fetched, RunResult result) {
    RunDirectory directory = fetched.directory();
    RunSummary summary;
    try (RunLock held = RunLock.share(directory)) {
      summary = fetched.writeWithoutData(result, console);
    }
    Optional<Path> model = Optional.of(directory.model()).filter(Files::exists);
    console
        .result()
        .print(isJson ? SummaryJson.write(summary) : SummaryText.of(summary, model, false));
    PrintStream text = isJson ? console.people() : console.result();
    text.println("results     " + directory.root());
    if (!result.failure().isEmpty()) {
      throw TrainingRun.failureOf(result.failure(), result.stoppedBy());
    }
    TrainingRun.requireNotStopped(runId, result.stoppedBy());
    return result.test().stream().anyMatch(score -> score.quarantined())
        ? ExitCode.DIVERGED
        : ExitCode.OK;
  }
}
