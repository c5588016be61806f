package dev.starling.ops.command;

import dev.starling.config.RunConfig;
import dev.starling.ops.terminal.Console;
import dev.starling.recording.InputReplay;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StoredSplit;
import dev.starling.stored.FormerEncoding;
import dev.starling.summary.NumberFormats;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Replays the inputs of one learner that were recorded during a real-time run. */
final class RecordedLearner {
  private RecordedLearner() {}

  /**
   * Replays the recording, prints the result, and returns true if the learner behaved identically.
   *
   * @throws IllegalArgumentException if the recording is missing or belongs to another run
   */
  static boolean replay(RunDirectory directory, String runId, Console console) {
    RunConfig config = RunConfig.open(directory);
    Path recording =
        config.recordedLearner().stream()
            .mapToObj(directory::inputs)
            .filter(Files::isRegularFile)
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    directory.root()
                        + " is a real-time run without a recording: replay needs a"
                        + " run of 'starling train --record LEARNER' or 'starling"
                        + " simulate'"));
    InputReplay.Result result =
        replay(
            recording,
            FormerEncoding.restore(
                directory, StoredSplit.restore(directory, config.describe(runId))));
    console
        .result()
        .println(
            "learner %d: %s inputs replayed, %s effects compared: %s"
                .formatted(
                    result.learner(),
                    NumberFormats.count(result.inputs()),
                    NumberFormats.count(result.effects()),
                    verdict(result)));
    return result.isEqual();
  }

  private static InputReplay.Result replay(Path recording, RunDescription run) {
    RunAssembly assembly = RunAssembly.open(run);
    try (InputStream in = new BufferedInputStream(Files.newInputStream(recording));
        Workspace workspace = assembly.newLearnersWorkspace()) {
      return InputReplay.run(
          in, (id, incarnation) -> assembly.newLearner(id, incarnation, workspace));
    } catch (IOException fault) {
      throw new UncheckedIOException("cannot read " + recording + ": " + fault, fault);
    }
  }

  private static String verdict(InputReplay.Result result) {
    if (!result.difference().isEmpty()) {
      return result.difference();
    }
    return result.complete()
        ? "all equal; θ and the versions are bit-identical"
        : "equal so far, but the recording is truncated";
  }
}
