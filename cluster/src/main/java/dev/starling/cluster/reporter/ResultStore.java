package dev.starling.cluster.reporter;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.files.FileMessage.FileChunk;
import dev.starling.cluster.files.FileMessage.KeptFiles;
import dev.starling.cluster.files.NodeCheckpoints;
import dev.starling.cluster.joining.Build;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.messages.ClusterStatus.WaitingRun;
import dev.starling.cluster.messages.CoordinatorMessage.RunFile;
import dev.starling.cluster.messages.CoordinatorMessage.Submit;
import dev.starling.cluster.messages.LinksRead;
import dev.starling.cluster.messages.ModelPart;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RestoredQueue;
import dev.starling.cluster.messages.ResultFormat;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.StoredOutcome;
import dev.starling.cluster.messages.StoredQueue;
import dev.starling.data.ShareableText;
import dev.starling.data.text.SpillDirectory;
import dev.starling.learning.Learner;
import dev.starling.measure.LinkGathering;
import dev.starling.measure.LinkPart;
import dev.starling.metrics.MetricsCsv;
import dev.starling.metrics.MetricsRow;
import dev.starling.platform.Daemons;
import dev.starling.platform.Platform;
import dev.starling.run.Checkpoints;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.IoErrors;
import dev.starling.saved.NpyFile;
import dev.starling.summary.RunEnd;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.apache.commons.io.function.IORunnable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's queue, and its results of the runs that nobody has fetched, in a directory that only its
 * user can read.
 *
 * <p>Each run has a folder with its submission, the submitter's files, the learning curve, and
 * after its end the node's models, its link counters and the {@link StoredOutcome}. Messages have
 * the {@link ResultFormat}, and all others the formats of a run directory. {@value #BUILD} names
 * the build that wrote them, and is written last. If a write fails, the models stay on the lanes,
 * and no run may replace them.
 *
 * <p>Operations take effect in the order of the calls, on the store's own thread. Thread-safe.
 */
public final class ResultStore {
  private static final Logger LOG = LoggerFactory.getLogger(ResultStore.class);
  private static final String BUILD = "build.txt";
  private static final String QUEUE = "queue.bin";
  private static final String SUBMISSION = "submission.bin";
  private static final String KEPT = "files.bin";

  /** The ends after which a run needs no checkpoints. */
  static final Set<RunEnd> COMPLETE =
      Set.of(RunEnd.UPDATES, RunEnd.SECONDS, RunEnd.ACCURACY, RunEnd.PATIENCE);

  /** Shorter than the time that a node has to shut down. */
  private static final long CLOSE_SECONDS = 20;

  /** The time that the next run gives a client to fetch results that are only on the lanes. */
  private static final long FETCH_SECONDS = 60;

  private final Path root;
  private final boolean isTemporary;
  private final ResultFormat format;
  private final NodeCheckpoints checkpoints;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(task -> Daemons.create("starling-results", task));
  private final Map<RunPart, WaitingRun> finished = new ConcurrentHashMap<>();

  /** The runs whose results suffice for a fetch, among those found at the start. */
  private final List<RunPart> endedBefore = new ArrayList<>();

  /** The run whose results could not be written; null without one. */
  private volatile Unwritten unwritten;

  /** The open learning curve; null without one. */
  private MetricsCsv curve;

  private record Unwritten(StoredOutcome outcome, CompletableFuture<Boolean> released) {}

  /**
   * Opens the store until {@code system} terminates.
   *
   * @param directory empty for a temporary one
   */
  public ResultStore(ActorSystem<?> system, Optional<Path> directory) {
    root =
        directory.orElseGet(
            () -> SpillDirectory.get().resolve("starling-results-" + UUID.randomUUID()));
    isTemporary = directory.isEmpty();
    format = new ResultFormat(system);
    checkpoints = new NodeCheckpoints(root.resolve("checkpoints"));
    folders().stream().filter(ResultStore::isFinished).forEach(each -> submit(() -> load(each)));
    Adapter.toClassic(system).registerOnTermination((Runnable) this::close);
  }

  private void load(Path folder) throws IOException {
    try {
      StoredOutcome outcome = read(folder.resolve(StoredOutcome.FILE), StoredOutcome.class);
      list(outcome);
      if (outcome.isUsable()) {
        endedBefore.add(RunPart.of(outcome.run()));
      }
    } catch (IllegalArgumentException unreadable) {
      LOG.warn(
          "cannot read the unfetched results in {}, of the build '{}': {}",
          folder,
          Files.readString(folder.resolve(BUILD)),
          unreadable.getMessage());
    }
  }

  private void list(StoredOutcome outcome) {
    finished.put(RunPart.of(outcome.run()), outcome.entry());
  }

  List<WaitingRun> runs() {
    return List.copyOf(finished.values());
  }

  public NodeCheckpoints checkpoints() {
    return checkpoints;
  }

  /**
   * Reads the queue; blocks. Skips what is damaged, of which other nodes may have a copy.
   *
   * @param files receives the files that the node has downloaded for each run
   */
  RestoredQueue restore(Consumer<KeptFiles> files) {
    CompletableFuture.runAsync(() -> {}, thread).join();
    StoredQueue queue =
        readIfIntact(root.resolve(QUEUE), StoredQueue.class).orElse(StoredQueue.EMPTY);
    List<Submit> submissions = new ArrayList<>();
    List<RestoredQueue.Saved> saved = new ArrayList<>();
    for (QueuedRun run : queue.runs()) {
      Path folder = folder(run.part().runId()).root();
      readIfIntact(folder.resolve(KEPT), KeptFiles.class).ifPresent(files);
      readIfIntact(folder.resolve(SUBMISSION), Submit.class)
          .ifPresent(submit -> {
            submissions.add(submit);
            if (run.starts() > 0) {
              saved.add(new RestoredQueue.Saved(run.part(), checkpoints.survey(submit.run())));
            }
          });
    }
    // The node may have died between the results and the queue.
    List<RunPart> ended = Stream.concat(queue.ended().stream(), endedBefore.stream()).toList();
    return new RestoredQueue(
        new StoredQueue(queue.runs(), ended, queue.nodes(), queue.hosted()), submissions, saved);
  }

  private <M> Optional<M> readIfIntact(Path file, Class<M> type) {
    try {
      return Files.exists(file) ? Optional.of(read(file, type)) : Optional.empty();
    } catch (IOException | IllegalArgumentException unreadable) {
      LOG.warn("cannot read {} of the stored queue: {}", file, unreadable.getMessage());
      return Optional.empty();
    }
  }

  /** Writes the queue, and deletes the folders of the runs that have left it without an outcome. */
  void storeQueue(StoredQueue stored) {
    List<RunPart> queue = stored.runs().stream().map(QueuedRun::part).toList();
    List<Path> queued = queue.stream().map(part -> folder(part.runId()).root()).toList();
    submit(() -> {
      folders().stream()
          .filter(folder -> !isFinished(folder) && !queued.contains(folder) && unwritten == null)
          .forEach(folder -> IoUtil.delete(folder.toFile(), true));
      // A resumed run replaces the results of its earlier part.
      for (RunPart part : queue) {
        finished.keySet().stream()
            .filter(old -> old.runId().equals(part.runId()) && old.number() < part.number())
            .forEach(this::delete);
      }
      checkpoints.evictBeside(queue.stream().map(RunPart::runId).toList());
      if (!isTemporary) {
        Platform.current().createPrivateDirectory(root);
        RunDirectory.at(root).write(root.resolve(QUEUE), format.write(stored));
        Platform.current().force(root);
      }
    });
  }

  /**
   * Writes a submission durably.
   *
   * @param done receives the reason of a failure, on the store's thread
   */
  void add(Submit submission, Consumer<Optional<String>> done) {
    submit(() -> {
      try {
        RunDirectory folder = create(submission.run().id());
        submission
            .files()
            .forEach(file -> folder.write(folder.root().resolve(file.name()), file.bytes()));
        folder.write(folder.root().resolve(SUBMISSION), format.write(submission));
        Platform.current().force(folder.root());
        Platform.current().force(root);
        done.accept(Optional.empty());
      } catch (IOException | RuntimeException error) {
        Throwable cause = error instanceof UncheckedIOException ? error.getCause() : error;
        done.accept(
            Optional.of(cause instanceof IOException io ? IoErrors.reason(io) : "see its log"));
        throw error;
      }
    });
  }

  /** Writes where the node has a run's downloaded files; blocks. */
  void addKept(String runId, KeptFiles files) {
    RunDirectory folder = folder(runId);
    if (!files.sets().isEmpty()) {
      submit(() -> {
        create(runId).write(folder.root().resolve(KEPT), format.write(files));
        Platform.current().force(folder.root());
      });
      CompletableFuture.runAsync(() -> {}, thread).join();
    }
  }

  /**
   * Discards what a restart of the run has undone, once per restart.
   *
   * @return the run with this node's directory for automatic checkpoints
   */
  RunDescription begin(RunDescription run) {
    Checkpoints from = run.checkpoints();
    submit(() -> {
      Path folder = create(run.id()).root();
      Path mark = folder.resolve("restart-" + from.restarts());
      if (from.restarts() > 0 && !Files.exists(mark) && !isFinished(folder)) {
        closeCurve();
        Path rows = folder.resolve(StoredOutcome.curveFile(from.part()));
        if (Files.exists(rows)) {
          MetricsCsv.resume(rows, from.fromSeconds()).close();
        }
        if (!from.isResumed()) {
          checkpoints.delete(run.id());
        }
        Files.createFile(mark);
      }
    });
    return checkpoints.locate(run);
  }

  /** Appends to the learning curve, also to one that the node began before a restart. */
  void addRow(RunPart part, MetricsRow row) {
    submit(() -> {
      Path file = create(part.runId()).root().resolve(StoredOutcome.curveFile(part.number()));
      if (curve == null || !curve.file().equals(file)) {
        closeCurve();
        curve =
            Files.exists(file)
                ? MetricsCsv.resume(file, Double.POSITIVE_INFINITY)
                : MetricsCsv.create(file);
      }
      curve.append(row);
    });
  }

  /**
   * Stores the end of a run. Each lane writes its models before any task of the next run.
   *
   * @param trained empty if the lanes have no models of the run
   */
  void finish(StoredOutcome outcome, Optional<PreparedRun> trained, NodeContext node) {
    String runId = outcome.run().id();
    CompletableFuture<Void> models = new CompletableFuture<>();
    CompletionStage<?> visited =
        trained.isEmpty()
            ? CompletableFuture.completedFuture(null)
            : node.onEachLane(lane -> lane.visit(learner -> addModel(runId, learner, models)));
    submit(() -> {
      closeCurve();
      visited.toCompletableFuture().join();
      try {
        models.getNow(null);
        RunDirectory folder = create(runId);
        trained.ifPresent(run -> addLinks(folder, run));
        folder.write(folder.root().resolve(StoredOutcome.FILE), format.write(outcome));
        folder.write(folder.root().resolve(BUILD), Build.current().text());
        Files.deleteIfExists(folder.root().resolve(SUBMISSION));
        if (outcome.finalEvent() instanceof RunEvent.Finished end
            && COMPLETE.contains(end.result().end())) {
          checkpoints.delete(runId);
        }
        if (!isTemporary) {
          Daemons.create("starling-fsync", () -> force(folder.root())).start();
        }
      } catch (IOException | RuntimeException error) {
        if (trained.isPresent()) {
          unwritten = new Unwritten(outcome, new CompletableFuture<>());
          list(outcome);
        }
        throw error;
      }
      list(outcome);
    });
  }

  /** May take longer than a client waits for an answer, so it is not for the store's thread. */
  private static void force(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.toList()) {
        Platform.current().force(file);
      }
    } catch (IOException | UncheckedIOException error) {
      LOG.debug("cannot fsync {}, which may have been fetched meanwhile", folder, error);
    }
  }

  /** Passes a failure to {@code models}, because an exception would end the lane. */
  private void addModel(String runId, Learner learner, CompletableFuture<Void> models) {
    try {
      Path file = create(runId).model(learner.id());
      Files.createDirectories(file.getParent());
      NpyFile.write(file, learner.model().length(), learner.model()::get);
    } catch (IOException | RuntimeException error) {
      models.completeExceptionally(error);
    }
  }

  private void addLinks(RunDirectory folder, PreparedRun run) {
    long end = LinkGathering.countOf(run.assembly().origins());
    for (long from = 0; from < end; ) {
      LinkPart page = run.grid().linkPart(run.links(), from);
      folder.write(linksFile(folder, from), format.write(new LinksRead(page)));
      from += page.sent().length;
    }
  }

  /**
   * Blocks until the lanes hold no results that exist nowhere else.
   *
   * @throws NodeException with a shareable reason, if nobody fetches such results
   */
  void awaitFreeLanes() {
    CompletableFuture.runAsync(() -> {}, thread).join();
    Unwritten last = unwritten;
    if (last != null
        && !last.released()
            .copy()
            .completeOnTimeout(false, FETCH_SECONDS, TimeUnit.SECONDS)
            .join()) {
      String run = "run " + last.outcome().run().id();
      String advice = "this node could not write its results to disk: fetch them first";
      throw ShareableText.attachInput(new NodeException(run + ": " + advice, null), run, advice);
    }
  }

  /** Deletes a finished run, unless this node has a model that the client lacks. */
  void release(ReporterMessage.Release release) {
    RunDirectory folder = folder(release.part().runId());
    submit(() -> {
      if (finished.containsKey(release.part())
          && release.missing().stream().map(folder::model).noneMatch(Files::exists)) {
        delete(release.part());
      }
    });
  }

  private void delete(RunPart part) {
    finished.remove(part);
    IoUtil.delete(folder(part.runId()).root().toFile(), true);
    if (unwritten != null && RunPart.of(unwritten.outcome().run()).equals(part)) {
      unwritten.released().complete(true);
      unwritten = null;
    }
  }

  void answer(ReporterMessage.ReadModel read) {
    Path file = folder(read.runId()).model(read.learner());
    submit(() ->
        read.replyTo()
            .tell(
                Files.exists(file)
                    ? new ModelPart(
                        read.learner(),
                        read.from(),
                        NpyFile.read(file, read.from(), ModelPart.MAX_PARAMETERS))
                    : ModelPart.none(read.learner())));
  }

  void answer(ReporterMessage.ReadLinks read) {
    Path file = linksFile(folder(read.runId()), read.from());
    submit(() ->
        read.replyTo()
            .tell(
                Files.exists(file)
                    ? read(file, LinksRead.class)
                    : new LinksRead(LinkPart.none(read.from(), 0))));
  }

  void answer(ReporterMessage.ReadStored read) {
    Path file = folder(read.runId()).root().resolve(RunFile.requireName(read.name()));
    submit(() -> {
      boolean isInMemory =
          read.name().equals(StoredOutcome.FILE)
              && unwritten != null
              && unwritten.outcome().run().id().equals(read.runId());
      try (InputStream in =
          isInMemory
              ? new ByteArrayInputStream(format.write(unwritten.outcome()))
              : Files.exists(file) ? Files.newInputStream(file) : InputStream.nullInputStream()) {
        in.skipNBytes(read.offset());
        read.replyTo().tell(new FileChunk(in.readNBytes(ReporterMessage.ReadStored.MAX_BYTES)));
      }
    });
  }

  private void submit(IORunnable operation) {
    thread.execute(() -> {
      try {
        operation.run();
      } catch (IOException | RuntimeException error) {
        LOG.warn("cannot use the store of results in {}: {}", root, ErrorLine.of(error));
      }
    });
  }

  private void close() {
    submit(this::closeCurve);
    if (isTemporary) {
      submit(() -> IoUtil.delete(root.toFile(), true));
    }
    CompletableFuture.runAsync(thread::shutdown, thread)
        .completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS)
        .join();
  }

  private void closeCurve() {
    CloseHelper.quietClose(curve);
    curve = null;
  }

  private List<Path> folders() {
    File[] found = root.toFile().listFiles(file -> file.getName().startsWith("run-"));
    return found == null ? List.of() : List.of(found).stream().map(File::toPath).toList();
  }

  private static boolean isFinished(Path folder) {
    return Files.exists(folder.resolve(BUILD));
  }

  private RunDirectory folder(String runId) {
    return RunDirectory.at(root.resolve("run-" + URLEncoder.encode(runId, StandardCharsets.UTF_8)));
  }

  private RunDirectory create(String runId) throws IOException {
    Platform.current().createPrivateDirectory(root);
    return RunDirectory.at(Files.createDirectories(folder(runId).root()));
  }

  private static Path linksFile(RunDirectory folder, long from) {
    return folder.root().resolve("links-" + from + ".bin");
  }

  private <M> M read(Path file, Class<M> type) throws IOException {
    return format.read(Files.readAllBytes(file), type);
  }
}
