package dev.starling.cluster.files;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.ClusterEvent;
import akka.cluster.typed.Cluster;
import dev.starling.checkpoint.CheckpointFiles;
import dev.starling.checkpoint.DamagedCheckpointException;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.files.FileMessage.Attached;
import dev.starling.cluster.files.FileMessage.FileEntry;
import dev.starling.cluster.files.FileMessage.FileSet;
import dev.starling.cluster.files.FileMessage.NewerCheckpoint;
import dev.starling.cluster.files.FileMessage.Store;
import dev.starling.run.RunDescription;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a node's files, and fetches those of a run that the node lacks. Thread-safe. */
public final class NodeFiles {
  private static final Logger LOG = LoggerFactory.getLogger(NodeFiles.class);

  private final ActorSystem<?> system;
  private final FileServer server;
  private final AtomicReference<Path> attachments = new AtomicReference<>();
  private CompletableFuture<Void> lastFetch = CompletableFuture.completedFuture(null);

  private NodeFiles(ActorSystem<?> system, FileServer server) {
    this.system = system;
    this.server = server;
  }

  /**
   * @param sharedData the directory from which submitters may download; empty for none
   */
  public static NodeFiles start(ActorSystem<?> system, Optional<Path> sharedData) {
    NodeFiles files = new NodeFiles(system, FileServer.startOnNode(system, sharedData));
    Adapter.toClassic(system)
        .registerOnTermination((Runnable) () -> files.replaceAttachments(null));
    return files;
  }

  /**
   * Returns the run with paths that this node can open; blocks. If a file is missing, fetches the
   * run's attachments from the submitter, or from a peer, as a node that joins later must. Returns
   * {@code run} if nobody has them, so that opening it names the missing file.
   */
  public RunDescription localize(RunDescription run) {
    if (Attachments.areAllHere(run)) {
      return run;
    }
    Attached set = new Attached(run.id());
    List<RemoteFiles> sources = new ArrayList<>(peers());
    server
        .submitterOf(run.id())
        .ifPresent(address -> sources.add(0, RemoteFiles.at(system, "the submitter", address)));
    for (RemoteFiles source : sources) {
      try {
        List<FileEntry> files = source.list(set);
        if (!files.isEmpty()) {
          return Attachments.relocated(run, download(source, set, files));
        }
      } catch (NodeException | IOException error) {
        LOG.warn("run {}: cannot fetch the run's files: {}", run.id(), error.getMessage());
      }
    }
    return run;
  }

  private Map<String, Path> download(RemoteFiles source, Attached set, List<FileEntry> files)
      throws IOException {
    Path folder = Files.createTempDirectory("starling-attachments-");
    replaceAttachments(folder);
    Map<String, Path> copies = new TreeMap<>();
    for (FileEntry file : files) {
      copies.put(file.name(), source.download(set, file, folder));
    }
    server.attach(set.runId(), copies);
    return copies;
  }

  private void replaceAttachments(Path folder) {
    Path earlier = attachments.getAndSet(folder);
    if (earlier != null) {
      IoUtil.delete(earlier.toFile(), true);
    }
  }

  /**
   * Copies a learner's checkpoint to this node's disk if a peer has a newer one. Handles one
   * learner at a time, to bound threads and memory.
   *
   * @param onUnfit receives the reason for each peer or checkpoint that had to be skipped
   */
  public synchronized CompletionStage<Void> fetchCheckpoint(
      RunDescription run, int learner, Consumer<String> onUnfit) {
    lastFetch =
        lastFetch
            .exceptionally(earlier -> null)
            .thenRunAsync(
                () ->
                    peers().forEach(peer -> fetchCheckpoint(peer, Store.of(run), learner, onUnfit)),
                system.dispatchers().lookup(DispatcherSelector.blocking()));
    return lastFetch;
  }

  static void fetchCheckpoint(
      RemoteFiles peer, Store store, int learner, Consumer<String> onUnfit) {
    try {
      CheckpointFiles own = store.open();
      NavigableMap<Long, Path> known = own.bySequence(learner);
      FileSet newer = new NewerCheckpoint(store, learner, known.isEmpty() ? -1 : known.lastKey());
      List<FileEntry> files = peer.list(newer);
      for (int index = files.size() - 1; index >= 0; index--) {
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        peer.copy(newer, files.get(index), image);
        try {
          own.save(ByteBuffer.wrap(image.toByteArray()));
          return;
        } catch (DamagedCheckpointException damaged) {
          onUnfit.accept(peer.name() + ": " + damaged.getMessage());
        }
      }
    } catch (NodeException | IOException error) {
      onUnfit.accept("cannot fetch a newer checkpoint: " + error.getMessage());
    }
  }

  private List<RemoteFiles> peers() {
    Cluster cluster = Cluster.get(system);
    ClusterEvent.CurrentClusterState state = cluster.state();
    return StreamSupport.stream(state.getMembers().spliterator(), false)
        .filter(
            member ->
                !member.equals(cluster.selfMember()) && !state.getUnreachable().contains(member))
        .map(member -> NodeAddress.text(member.address()))
        .map(address -> RemoteFiles.at(system, "node " + address, address))
        .toList();
  }
}
