package dev.starling.cluster.files;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.ClusterEvent;
import akka.cluster.typed.Cluster;
import dev.starling.checkpoint.Checkpoint;
import dev.starling.checkpoint.DamagedCheckpointException;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.files.FileMessage.FileEntry;
import dev.starling.cluster.files.FileMessage.Kept;
import dev.starling.cluster.files.FileMessage.KeptFiles;
import dev.starling.cluster.files.FileMessage.NewerCheckpoint;
import dev.starling.cluster.files.FileMessage.Store;
import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.SourceSpec;
import dev.starling.data.source.SourceFiles;
import dev.starling.run.RunDescription;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/** Serves a node's files, and fetches those of a run that the node lacks. Thread-safe. */
public final class NodeFiles {
  private static final String REFUSAL =
      "the run has Python code, which this node refuses: use a built-in model and algorithm, or ask the node's owner for 'starling node --submitted-code accept'";

  private final ActorSystem<?> system;
  private final FileServer server;
  private final NodeAttachments attachments;
  private final DataReceiver data;
  private final NodeCheckpoints checkpoints;
  private final boolean acceptsCode;
  private final Set<String> silentPeers = ConcurrentHashMap.newKeySet();
  private CompletableFuture<Void> lastFetch = CompletableFuture.completedFuture(null);

  /** This node's version of the latest run's data source, by the submitter's. */
  private volatile Map<SourceSpec, SourceSpec> localSources = Map.of();

  private NodeFiles(
      ActorSystem<?> system,
      FileServer server,
      DataReceiver data,
      NodeCheckpoints checkpoints,
      boolean acceptsCode) {
    this.checkpoints = checkpoints;
    this.acceptsCode = acceptsCode;
    this.data = data;
    this.system = system;
    this.server = server;
    attachments = new NodeAttachments(server);
  }

  /**
   * @param folder the node's data directory
   * @param isShared whether submitters may download from it
   * @param acceptsCode whether a run may have Python code
   */
  public static NodeFiles start(
      ActorSystem<?> system,
      Optional<Path> folder,
      boolean isShared,
      boolean acceptsCode,
      DataCache cache,
      NodeCheckpoints checkpoints) {
    FileServer server =
        FileServer.startOnNode(
            system,
            folder.filter(any -> isShared).map(root -> new SharedFolder(root, cache.root())),
            checkpoints);
    NodeFiles files =
        new NodeFiles(
            system, server, new DataReceiver(server, folder, cache), checkpoints, acceptsCode);
    cache.deletePartial();
    Adapter.toClassic(system).registerOnTermination((Runnable) cache::deletePartial);
    Adapter.toClassic(system).registerOnTermination((Runnable) files.attachments::deleteDownloads);
    return files;
  }

  /**
   * Calls {@code opener} with paths that this node can open; blocks. If an attachment is missing or
   * differs, fetches them all from the submitter, or from a peer, as a node that joins later must.
   * Keeps the paths if nobody has the attachments. Also fetches sent data.
   *
   * @throws IllegalArgumentException before any file is fetched or read, if the run has Python code
   *     and this node refuses it. The code may also be a file that the node already has
   */
  public <T> T open(RunDescription run, Function<RunDescription, T> opener) {
    if (!acceptsCode && !run.pythonCode().isEmpty()) {
      throw ShareableText.attach(new IllegalArgumentException(REFUSAL), REFUSAL);
    }
    silentPeers.clear();
    localSources = Map.of();
    if (!run.data().isSent()) {
      return openAttachments(run, opener);
    }
    // The submitter comes last, because it may have gone when a node joins later.
    List<RemoteFiles> sources = new ArrayList<>(peers());
    sources.add(RemoteFiles.at(system, "the submitter", run.data().sender()));
    addOwnCopy(run, sources);
    return openAttachments(
        run,
        attached -> {
          SourceSpec source = data.locate(attached, sources);
          localSources = Map.of(run.data().source(), source);
          return opener.apply(attached.withData(attached.data().withSource(source)));
        });
  }

  /**
   * Downloads the attachments and the sent data of a queued run, so that its submitter may exit;
   * blocks. Returns false after a failure, which {@link #open} will meet again or overcome.
   *
   * @param submitter its {@code HOST:PORT}
   */
  public boolean prefetch(RunDescription run, String submitter) {
    if (!acceptsCode && !run.pythonCode().isEmpty()) {
      return false;
    }
    List<RemoteFiles> sources = new ArrayList<>(peers());
    sources.add(RemoteFiles.at(system, "the submitter", submitter));
    addOwnCopy(run, sources);
    try {
      if (Attachments.areNamedBy(run)) {
        data.prefetch(new FileMessage.Attached(run.id()), sources);
      }
      if (run.data().isSent()) {
        SourceFiles.inputsOf(run.data().source())
            .forEach(input -> data.prefetch(new FileMessage.SentData(run.id(), input), sources));
      }
      return true;
    } catch (DataException error) {
      system
          .log()
          .warn(
              "run {}: its submitter must stay until it starts: {}", run.id(), error.getMessage());
      return false;
    }
  }

  /**
   * Keeps the files of the run that has just been opened, as those of a queued run; blocks. Returns
   * false if the cache cannot take the attachments.
   */
  public boolean keepOpened(RunDescription run) {
    server.keepData(run.id());
    FileMessage.Attached attached = new FileMessage.Attached(run.id());
    try {
      if (Attachments.areNamedBy(run)) {
        data.prefetch(attached, List.of(new RemoteFiles("this node", server::answer)));
      }
      return true;
    } catch (DataException error) {
      return false;
    }
  }

  /** Returns where the node has the files of a queued run. */
  public KeptFiles keptOf(String runId) {
    List<Kept> sets = new ArrayList<>();
    server.prefetched.forEach((set, files) -> {
      if (set.runId().equals(runId)) {
        sets.add(
            new Kept(
                set,
                files.listing(),
                files.listing().stream()
                    .map(file -> files.paths().get(file.name()).toAbsolutePath().toString())
                    .toList()));
      }
    });
    return new KeptFiles(List.copyOf(sets));
  }

  /** Serves the files of {@link #keptOf} after a restart. Their checksums are tested on use. */
  public void restore(KeptFiles files) {
    for (Kept kept : files.sets()) {
      Map<String, Path> paths = new TreeMap<>();
      for (int i = 0; i < kept.paths().size(); i++) {
        paths.put(kept.listing().get(i).name(), Path.of(kept.paths().get(i)));
      }
      server.prefetched.put(kept.set(), new ListedFiles(kept.listing(), paths));
    }
  }

  /** Stops serving the prefetched files of all runs but these. */
  public void retainPrefetched(List<String> runIds) {
    server.prefetched.keySet().removeIf(set -> !runIds.contains(set.runId()));
  }

  private void addOwnCopy(RunDescription run, List<RemoteFiles> sources) {
    if (server.prefetched.keySet().stream().anyMatch(set -> set.runId().equals(run.id()))) {
      sources.add(0, new RemoteFiles("this node", server::answer));
    }
  }

  /** Returns whether sent data are being downloaded. */
  public boolean isReceiving() {
    return data.isReceiving();
  }

  /** Returns a data source with the paths of this node's copies, if the latest run has sent it. */
  public SourceSpec localSource(SourceSpec source) {
    return localSources.getOrDefault(source, source);
  }

  private <T> T openAttachments(RunDescription run, Function<RunDescription, T> opener) {
    if (!Attachments.areNamedBy(run)) {
      return opener.apply(run);
    }
    List<RemoteFiles> sources = new ArrayList<>(peers());
    server
        .submitterOf(run.id())
        .ifPresent(address -> sources.add(0, RemoteFiles.at(system, "the submitter", address)));
    addOwnCopy(run, sources);
    return attachments.open(run, sources, opener);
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
                    fetchCheckpoint(
                        peers().stream().map(peer -> peer.unlessIn(silentPeers)).toList(),
                        Store.of(run),
                        Store.of(run).on(checkpoints),
                        learner,
                        onUnfit),
                system.dispatchers().lookup(DispatcherSelector.blocking()));
    return lastFetch;
  }

  static void fetchCheckpoint(
      List<RemoteFiles> peers, Store store, Store own, int learner, Consumer<String> onUnfit) {
    if (peers.isEmpty()) {
      return;
    }
    long sequence;
    try {
      sequence = own.open().newest(learner).checkpoint().map(Checkpoint::sequence).orElse(-1L);
    } catch (IOException error) {
      onUnfit.accept("cannot read this node's checkpoints: " + error.getMessage());
      return;
    }
    for (RemoteFiles peer : peers) {
      sequence = fetchNewer(peer, new NewerCheckpoint(store, learner, sequence), own, onUnfit);
    }
  }

  /** Returns the sequence number of the newest intact checkpoint that this node has afterwards. */
  private static long fetchNewer(
      RemoteFiles peer, NewerCheckpoint newer, Store own, Consumer<String> onUnfit) {
    try {
      List<FileEntry> files = peer.list(newer);
      for (int index = files.size() - 1; index >= 0; index--) {
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        peer.copy(newer, files.get(index), image, offset -> {});
        try {
          return own.open().saveOverDamaged(ByteBuffer.wrap(image.toByteArray()));
        } catch (DamagedCheckpointException damaged) {
          onUnfit.accept(peer.name() + ": " + damaged.getMessage());
        }
      }
    } catch (NodeException | IOException error) {
      onUnfit.accept("cannot fetch a newer checkpoint: " + error.getMessage());
    }
    return newer.sequence();
  }

  private List<RemoteFiles> peers() {
    Cluster cluster = Cluster.get(system);
    ClusterEvent.CurrentClusterState state = cluster.state();
    return StreamSupport.stream(state.getMembers().spliterator(), false)
        .filter(member -> !member.equals(cluster.selfMember()))
        .map(member -> {
          String address = NodeAddress.text(member.address());
          return state.getUnreachable().contains(member)
              ? RemoteFiles.unreachable("node " + address)
              : RemoteFiles.at(system, "node " + address, address);
        })
        .toList();
  }
}
