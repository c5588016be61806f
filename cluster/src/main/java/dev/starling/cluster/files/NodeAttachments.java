package dev.starling.cluster.files;

import dev.starling.cluster.NodeException;
import dev.starling.cluster.files.FileMessage.Attached;
import dev.starling.cluster.files.FileMessage.FileEntry;
import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a node the submitter's version of a run's {@link Attachments}, and passes it on.
 * Thread-safe.
 */
final class NodeAttachments {
  private static final Logger LOG = LoggerFactory.getLogger(NodeAttachments.class);

  private final FileServer server;
  private final AtomicReference<Path> downloads = new AtomicReference<>();

  private record Located(RunDescription run, Map<String, Path> files) {}

  NodeAttachments(FileServer server) {
    this.server = server;
  }

  /**
   * Opens a run with the attachments of the first source that has any, and then serves them. Serves
   * a node's own file only if the source has the same content, so that naming a file in a run is no
   * way to download it.
   */
  <T> T open(RunDescription run, List<RemoteFiles> sources, Function<RunDescription, T> opener) {
    Located located = locate(run, sources);
    T opened = opener.apply(located.run());
    server.attach(run.id(), located.files());
    return opened;
  }

  void deleteDownloads() {
    replaceDownloads(null);
  }

  private Located locate(RunDescription run, List<RemoteFiles> sources) {
    String failure = "";
    for (RemoteFiles source : sources) {
      try {
        List<FileEntry> files = source.list(new Attached(run.id()));
        if (!files.isEmpty()) {
          Optional<Map<String, Path>> own = Attachments.matching(run, files);
          return own.isPresent() ? new Located(run, own.get()) : download(run, source, files);
        }
      } catch (NodeException | IOException error) {
        LOG.warn("run {}: cannot fetch the run's files: {}", run.id(), error.getMessage());
        failure = String.valueOf(error.getMessage());
      }
    }
    if (!failure.isEmpty() && !run.pythonCode().isEmpty()) {
      // A file at the run's path may be another version, which no fingerprint would show.
      throw ShareableText.attachInput(
          new DataException("cannot fetch the run's code: " + failure),
          "cannot fetch the run's code",
          failure);
    }
    return new Located(run, Map.of());
  }

  private Located download(RunDescription run, RemoteFiles source, List<FileEntry> files)
      throws IOException {
    Path folder = Files.createTempDirectory("starling-attachments-");
    replaceDownloads(folder);
    Map<String, Path> copies = new TreeMap<>();
    for (FileEntry file : files) {
      copies.put(file.name(), source.download(new Attached(run.id()), file, folder));
    }
    return new Located(Attachments.relocated(run, copies), copies);
  }

  private void replaceDownloads(Path folder) {
    Path earlier = downloads.getAndSet(folder);
    if (earlier != null) {
      IoUtil.delete(earlier.toFile(), true);
    }
  }
}
