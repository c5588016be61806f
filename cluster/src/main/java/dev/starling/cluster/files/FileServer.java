package dev.starling.cluster.files;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import dev.starling.checkpoint.CheckpointFiles;
import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.cluster.files.FileMessage.Attached;
import dev.starling.cluster.files.FileMessage.AttachmentsAt;
import dev.starling.cluster.files.FileMessage.Call;
import dev.starling.cluster.files.FileMessage.Declined;
import dev.starling.cluster.files.FileMessage.FileChunk;
import dev.starling.cluster.files.FileMessage.FileEntry;
import dev.starling.cluster.files.FileMessage.FileSet;
import dev.starling.cluster.files.FileMessage.ListFiles;
import dev.starling.cluster.files.FileMessage.Listing;
import dev.starling.cluster.files.FileMessage.NewerCheckpoint;
import dev.starling.cluster.files.FileMessage.ReadFile;
import dev.starling.cluster.files.FileMessage.SharedData;
import dev.starling.cluster.files.FileMessage.SurveyCheckpoints;
import dev.starling.cluster.files.FileMessage.SurveyPage;
import dev.starling.data.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers {@link FileMessage}s on a node or a submitter. Serves only a run's checkpoints, a run's
 * attachments and sent data, and a data directory that its operator has shared. Thread-safe.
 */
final class FileServer {
  static final String NAME = "files";

  /** Small enough for other control messages to pass between two chunks on a slow link. */
  static final int CHUNK_BYTES = 1 << 18;

  /** Bounds the size of an answer. */
  private static final int MAX_PAGE_LEARNERS = 1_000;

  /** Well below the caller's timeout. */
  private static final long MAX_PAGE_NS = 1_000_000_000;

  /** More than the runs that can be queued. */
  private static final int MAX_SUBMITTERS = 128;

  private static final Logger LOG = LoggerFactory.getLogger(FileServer.class);

  private final Optional<SharedFolder> data;
  private final NodeCheckpoints checkpoints;
  private final NanoClock clock;
  private final Deque<AttachmentsAt> submitters = new ConcurrentLinkedDeque<>();
  private volatile Map<String, Map<String, Path>> attachmentsByRun = Map.of();

  /** Computed in advance, because hashing a large model could outlast a caller's timeout. */
  private volatile Map<Path, String> digests = Map.of();

  private volatile Map<FileSet, ListedFiles> sentData = Map.of();

  /** The files of the queued runs. */
  final Map<FileMessage.OfRun, ListedFiles> prefetched = new ConcurrentHashMap<>();

  FileServer(Optional<SharedFolder> sharedData, NanoClock clock) {
    this(sharedData, new NodeCheckpoints(Path.of("")), clock);
  }

  FileServer(Optional<SharedFolder> sharedData, NodeCheckpoints checkpoints, NanoClock clock) {
    this.checkpoints = checkpoints;
    data = sharedData;
    this.clock = clock;
  }

  static FileServer startOnNode(
      ActorSystem<?> system, Optional<SharedFolder> sharedData, NodeCheckpoints checkpoints) {
    FileServer server = new FileServer(sharedData, checkpoints, SystemNanoClock.INSTANCE);
    spawn(
        system,
        call ->
            server.answer(
                call.request(),
                Cluster.get(system)
                    .state()
                    .members()
                    .exists(member -> member.address().equals(call.replyTo().path().address()))));
    return server;
  }

  static FileServer startOnSubmitter(ActorSystem<?> system) {
    FileServer server = new FileServer(Optional.empty(), SystemNanoClock.INSTANCE);
    spawn(
        system,
        call ->
            isFor(Attached.class, call.request())
                    || isFor(FileMessage.SentData.class, call.request())
                ? server.answer(call.request())
                : new Declined("it serves only attachments"));
    return server;
  }

  private static boolean isFor(Class<? extends FileSet> kind, FileMessage request) {
    return (request instanceof ListFiles list && kind.isInstance(list.set()))
        || (request instanceof ReadFile read && kind.isInstance(read.set()));
  }

  private static void spawn(ActorSystem<?> system, Function<Call, FileMessage> server) {
    system.systemActorOf(
        Behaviors.receive(FileMessage.class)
            .onMessage(
                Call.class,
                call -> {
                  call.replyTo().tell(server.apply(call));
                  return Behaviors.same();
                })
            .build(),
        NAME,
        DispatcherSelector.blocking());
  }

  /** Serves these files by name, in place of an earlier run's. */
  void attach(String runId, Map<String, Path> files) {
    digests =
        files.values().stream().distinct().collect(Collectors.toMap(file -> file, Digests::sha256));
    attachmentsByRun = Map.of(runId, files);
  }

  /** Serves these data, in place of an earlier run's. */
  void offerData(Map<FileSet, ListedFiles> inputs) {
    sentData = Map.copyOf(inputs);
  }

  /** Goes on serving the sent data of a run when other runs are opened. */
  void keepData(String runId) {
    sentData.forEach((set, files) -> {
      if (set instanceof FileMessage.OfRun ofRun && ofRun.runId().equals(runId)) {
        prefetched.put(ofRun, files);
      }
    });
  }

  /** Returns the address of the submitter that has announced attachments of a run. */
  Optional<String> submitterOf(String runId) {
    return submitters.stream()
        .filter(each -> each.runId().equals(runId))
        .map(AttachmentsAt::address)
        .findFirst();
  }

  /**
   * Answers on a node, which does not give one submitter the data of another, nor any checkpoint.
   */
  FileMessage answer(FileMessage request, boolean isFromMember) {
    return isFromMember
            || !(isFor(FileMessage.SentData.class, request)
                || isFor(NewerCheckpoint.class, request))
        ? answer(request)
        : new Declined("it passes sent data and checkpoints only to the nodes of its cluster");
  }

  FileMessage answer(FileMessage request) {
    try {
      return switch (request) {
        case ListFiles list -> list(list.set());
        case ReadFile read -> read(read);
        case SurveyCheckpoints survey -> survey(survey);
        case AttachmentsAt submitter -> {
          submitters.addFirst(submitter);
          if (submitters.size() > MAX_SUBMITTERS) {
            submitters.removeLast();
          }
          yield submitter;
        }
        default -> new Declined("the message is not a request");
      };
    } catch (IllegalArgumentException | UncheckedIOException error) {
      // No data are parsed here, so an error cannot quote them.
      return new Declined(String.valueOf(error.getMessage()));
    } catch (IOException | RuntimeException error) {
      LOG.warn("cannot serve {}: {}", request, error.toString());
      return new Declined(error.toString());
    }
  }

  private Listing list(FileSet set) throws IOException {
    if (set instanceof FileMessage.OfRun ofRun && prefetched.containsKey(ofRun)) {
      return new Listing(prefetched.get(ofRun).listing());
    }
    if (set instanceof FileMessage.SentData) {
      return new Listing(sentData.getOrDefault(set, ListedFiles.NONE).listing());
    }
    List<FileEntry> entries = new ArrayList<>();
    for (Map.Entry<String, Path> file : new TreeMap<>(filesOf(set)).entrySet()) {
      entries.add(
          new FileEntry(
              file.getKey(),
              Files.size(file.getValue()),
              Files.getLastModifiedTime(file.getValue()).toMillis(),
              set instanceof Attached ? digests.getOrDefault(file.getValue(), "") : ""));
    }
    return new Listing(entries);
  }

  private Map<String, Path> filesOf(FileSet set) throws IOException {
    if (set instanceof FileMessage.OfRun ofRun && prefetched.containsKey(ofRun)) {
      return prefetched.get(ofRun).paths();
    }
    if (set instanceof FileMessage.SentData) {
      return sentData.getOrDefault(set, ListedFiles.NONE).paths();
    }
    if (set instanceof SharedData shared) {
      return sharedFolder().list(shared.path());
    }
    if (set instanceof NewerCheckpoint newer) {
      Map<String, Path> files = new TreeMap<>();
      // The names sort as the numbers do.
      newer
          .store()
          .on(checkpoints)
          .open()
          .bySequence(newer.learner())
          .tailMap(newer.sequence(), false)
          .forEach((sequence, file) -> files.put("%016x".formatted(sequence), file));
      return files;
    }
    return attachmentsByRun.getOrDefault(((Attached) set).runId(), Map.of());
  }

  private SharedFolder sharedFolder() {
    return data.orElseThrow(() -> new IllegalArgumentException("it runs without --share-data"));
  }

  private FileMessage read(ReadFile read) throws IOException {
    Optional<Path> file =
        read.set() instanceof SharedData
            ? sharedFolder().find(read.name())
            : Optional.ofNullable(filesOf(read.set()).get(read.name()));
    if (file.isEmpty()) {
      return new Declined("it does not serve " + read.name());
    }
    try (InputStream in = Files.newInputStream(file.get())) {
      in.skipNBytes(read.offset());
      return new FileChunk(in.readNBytes(CHUNK_BYTES));
    }
  }

  private SurveyPage survey(SurveyCheckpoints asked) {
    CheckpointFiles store = asked.store().on(checkpoints).open();
    List<CheckpointSurvey> found = new ArrayList<>();
    long startNs = clock.nanoTime();
    int next = asked.first();
    do {
      found.add(CheckpointSurvey.of(store, next++));
    } while (next < asked.end()
        && found.size() < MAX_PAGE_LEARNERS
        && clock.nanoTime() - startNs < MAX_PAGE_NS);
    return new SurveyPage(CheckpointSurvey.merge(found), next);
  }
}
