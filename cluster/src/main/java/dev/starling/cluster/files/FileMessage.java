package dev.starling.cluster.files;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.checkpoint.CheckpointFiles;
import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.run.RunDescription;
import java.nio.file.Path;
import java.util.List;

/** The protocol of a {@link FileServer}. Every request is idempotent. */
public interface FileMessage extends ControlMessage {
  record Call(FileMessage request, ActorRef<FileMessage> replyTo) implements FileMessage {}

  /** Names some of the server's files. */
  interface FileSet extends ControlMessage {}

  /** A file or folder of a node's data directory, by the path that a run gives. */
  record SharedData(String path) implements FileSet {}

  /** Files that the submitter of a run serves. */
  interface OfRun extends FileSet {
    String runId();
  }

  /** The {@link Attachments} of a run. */
  record Attached(String runId) implements OfRun {}

  /**
   * One input of a run with {@code --send-data}; see {@link dev.starling.data.source.SourceFiles}.
   */
  record SentData(String runId, String input) implements OfRun {}

  /** A learner's checkpoints whose sequence number exceeds {@code sequence}. */
  record NewerCheckpoint(Store store, int learner, long sequence) implements FileSet {}

  /** The location of a run's checkpoints on each node; an empty directory is the node's own. */
  record Store(String directory, String runId, long runKey) implements ControlMessage {
    static Store of(RunDescription run) {
      return new Store(run.checkpoints().directory(), run.id(), run.key());
    }

    Store on(NodeCheckpoints node) {
      return directory.isEmpty() ? new Store(node.root().toString(), runId, runKey) : this;
    }

    CheckpointFiles open() {
      return CheckpointFiles.ofRun(Path.of(directory), runId, runKey);
    }
  }

  /** Where a node has the files of a queued run. It stores this record, and never sends it. */
  record KeptFiles(List<Kept> sets) implements FileMessage {}

  /**
   * One set of {@link KeptFiles}.
   *
   * @param paths parallel to {@code listing}
   */
  record Kept(OfRun set, List<FileEntry> listing, List<String> paths) {}

  /** Answered by a {@link Listing}, which is empty if the server lacks the files. */
  record ListFiles(FileSet set) implements FileMessage {}

  record Listing(List<FileEntry> files) implements FileMessage {}

  /**
   * @param name a relative path
   * @param sha256 in hexadecimal; empty unless the file is an attachment or sent data
   */
  record FileEntry(String name, long bytes, long modifiedMs, String sha256)
      implements ControlMessage {}

  /** Answered by a {@link FileChunk}. */
  record ReadFile(FileSet set, String name, long offset) implements FileMessage {}

  record FileChunk(byte[] bytes) implements FileMessage {}

  /** Tells a node the {@code HOST:PORT} that serves a run's attachments. The node echoes it. */
  record AttachmentsAt(String runId, String address) implements FileMessage {}

  /** Asks for the checkpoints of the learners from {@code first} to before {@code end}. */
  record SurveyCheckpoints(Store store, int first, int end) implements FileMessage {}

  /**
   * @param next the first learner that the survey does not cover
   */
  record SurveyPage(CheckpointSurvey survey, int next) implements FileMessage {}

  /** The answer to any request that has failed. */
  record Declined(String reason) implements FileMessage {}
}
