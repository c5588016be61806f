package dev.starling.cluster.files;

import akka.actor.typed.ActorSystem;
import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.files.FileMessage.AttachmentsAt;
import dev.starling.cluster.files.FileMessage.FileEntry;
import dev.starling.cluster.files.FileMessage.FileSet;
import dev.starling.cluster.files.FileMessage.SharedData;
import dev.starling.cluster.files.FileMessage.Store;
import dev.starling.data.DataException;
import dev.starling.data.source.SourceFiles;
import dev.starling.platform.Platform;
import dev.starling.run.RunDescription;
import dev.starling.summary.NumberFormats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A submitter's access to the files of a cluster's nodes. All methods block. Thread-safe. */
public final class SubmitterFiles {
  /** A listing travels in one control message, of at most 4 MiB. */
  private static final int MAX_LISTING_BYTES = 3 << 20;

  /** The checksum, the numbers and the framing of an entry. */
  private static final int ENTRY_BYTES = 100;

  private final ActorSystem<?> system;
  private final Supplier<Map<String, String>> addresses;
  private FileServer server;

  /**
   * @param addresses supplies the control addresses of the reachable nodes, by name
   */
  public SubmitterFiles(ActorSystem<?> system, Supplier<Map<String, String>> addresses) {
    this.system = system;
    this.addresses = addresses;
  }

  /**
   * Lets the nodes fetch the attachments and any sent data of a run that is about to be submitted.
   */
  public synchronized void offerAttachments(RunDescription run) {
    Map<String, Path> files = Attachments.of(run);
    if (files.isEmpty() && !run.data().isSent()) {
      return;
    }
    if (server == null) {
      server = FileServer.startOnSubmitter(system);
    }
    server.attach(run.id(), files);
    server.offerData(run.data().isSent() ? dataOf(run) : Map.of());
    nodes()
        .forEach(
            node -> node.call(new AttachmentsAt(run.id(), NodeAddress.text(system.address()))));
  }

  static Map<FileSet, ListedFiles> dataOf(RunDescription run) {
    Map<FileSet, ListedFiles> inputs = new HashMap<>();
    for (String input : SourceFiles.inputsOf(run.data().source())) {
      Map<String, Path> files = SourceFiles.of(run.data().here(), input);
      if (files.keySet().stream()
              .mapToLong(name -> ENTRY_BYTES + name.getBytes(StandardCharsets.UTF_8).length)
              .sum()
          > MAX_LISTING_BYTES) {
        throw new DataException(
            "--%s has %s files, too many for --send-data: merge them, or copy them to the nodes"
                .formatted(input, NumberFormats.count(files.size())));
      }
      inputs.put(new FileMessage.SentData(run.id(), input), ListedFiles.of(files));
    }
    return inputs;
  }

  /**
   * Returns the checkpoints of a run that each node can read.
   *
   * @throws NodeException if a node does not answer or cannot read them
   */
  public List<CheckpointSurvey> surveyCheckpoints(RunDescription run) {
    return nodes().stream().map(node -> node.survey(Store.of(run), run.learners())).toList();
  }

  /**
   * Downloads data from the first node that shares them, unless {@code cache} has that version.
   *
   * @param paths files or folders, as the run names them
   * @param onStart receives a line for the user once the data have been found
   * @return the folder below {@code cache} that holds them under their file names
   * @throws DataException with each node's reason, if none shares the data
   */
  public Path downloadData(List<Path> paths, Path cache, Consumer<String> onStart) {
    List<String> reasons = new ArrayList<>();
    for (RemoteFiles node : nodes()) {
      try {
        return downloadData(node, paths, cache, onStart);
      } catch (NodeException declined) {
        reasons.add(declined.getMessage());
      } catch (IOException error) {
        throw new UncheckedIOException("cannot copy the data to " + cache + ": " + error, error);
      }
    }
    throw new DataException(String.join("; ", reasons));
  }

  static Path downloadData(RemoteFiles node, List<Path> paths, Path cache, Consumer<String> onStart)
      throws IOException {
    Map<FileEntry, FileSet> files = new LinkedHashMap<>();
    for (Path path : paths) {
      FileSet set = new SharedData(path.toString());
      List<FileEntry> listed = node.list(set);
      if (listed.isEmpty()) {
        throw new NodeException(node.name() + ": " + path + " is not in its --data directory");
      }
      listed.forEach(file -> files.put(file, set));
    }
    Platform.current().createPrivateDirectory(cache);
    String version = node.name() + files.keySet();
    Path folder =
        cache.resolve(UUID.nameUUIDFromBytes(version.getBytes(StandardCharsets.UTF_8)).toString());
    onStart.accept(
        "the data come from %s; a copy of %s is kept in %s"
            .formatted(
                node.name(),
                NumberFormats.bytes(files.keySet().stream().mapToLong(FileEntry::bytes).sum()),
                folder));
    for (Map.Entry<FileEntry, FileSet> file : files.entrySet()) {
      node.download(file.getValue(), file.getKey(), folder);
    }
    return folder;
  }

  private List<RemoteFiles> nodes() {
    return new TreeMap<>(addresses.get())
        .entrySet().stream()
            .map(node -> RemoteFiles.at(system, "node " + node.getKey(), node.getValue()))
            .toList();
  }
}
