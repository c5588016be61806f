package dev.starling.ops.training;

import dev.starling.learning.Learner;
import dev.starling.ops.terminal.Console;
import dev.starling.recording.InputRecorder;
import dev.starling.recording.RecordingFile;
import dev.starling.run.InputLog;
import dev.starling.run.InputLogs;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Records the inputs of one learner of a real-time run, for replay. A learner that takes a second
 * slot, for example after a restart, is recorded only in its first. Opened and closed by the main
 * thread while no lane runs; used by the learner's lane in between.
 */
final class Recording implements InputLogs, AutoCloseable {
  private final Console console;
  private final int learner;
  private final Path path;
  private final RecordingFile file;
  private boolean taken;

  Recording(Console console, int learner, Path path, RecordingFile file) {
    this.console = console;
    this.learner = learner;
    this.path = path;
    this.file = file;
  }

  /**
   * Opens a recording of {@code learner} in the run directory.
   *
   * @return null if no learner is to be recorded
   */
  static Recording of(Console console, RunDirectory directory, OptionalInt learner) {
    if (learner.isEmpty()) {
      return null;
    }
    Path path = directory.inputs(learner.getAsInt());
    return new Recording(console, learner.getAsInt(), path, RecordingFile.create(path));
  }

  @Override
  public Optional<InputLog> of(Learner fresh, int incarnation) {
    if (fresh.id() != learner || taken) {
      return Optional.empty();
    }
    taken = true;
    return Optional.of(new InputRecorder(file, fresh, incarnation));
  }

  /** Waits for pending writes, and warns if the recording is truncated. */
  @Override
  public void close() {
    String reason;
    try {
      file.close();
      reason = "the disk was too slow, and %d bytes were dropped".formatted(file.droppedBytes());
    } catch (IOException fault) {
      reason = fault.getMessage();
    }
    if (file.hasBrokenOff()) {
      console.note(
          "the recording of learner %d in %s is truncated after %d bytes: %s"
              .formatted(learner, path, file.takenBytes(), reason));
    }
  }
}
