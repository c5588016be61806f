package dev.starling.cluster.reporter;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeName;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.churn.SilentLinkDetector;
import dev.starling.cluster.lane.Lane;
import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.lane.LearnerImage;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ModelPart;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RestoredQueue;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.StoredOutcome;
import dev.starling.cluster.messages.StoredQueue;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.data.HeapFullException;
import dev.starling.data.LoadProgress;
import dev.starling.learning.settings.Anneal;
import dev.starling.metrics.MetricsRow;
import dev.starling.python.PythonWatch;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;

/**
 * Runs a node's part of a run on its lanes, and reports their measurements. Never blocks: lanes
 * answer asynchronously, and slow work (loading data, opening streams) runs on the blocking
 * dispatcher. Used by the reporter's thread.
 */
final class LaneHost implements RunHost {
  private static final Duration CONNECT_CHECK = Duration.ofMillis(10);
  private static final Duration TELL_LINKS = Duration.ofSeconds(1);
  private static final Duration TELL_LOADING = Duration.ofSeconds(3);
  private static final Duration CHECK_LINKS = Duration.ofMillis(250);
  private static final Duration TELL_PROGRESS = Duration.ofMillis(250);
  private static final double NANOS = 1e9;
  private static final Duration START_AGAIN = Duration.ofSeconds(2);

  private final NodeContext node;
  private final Cluster cluster;
  private final RunTasks tasks;
  private final Executor blocking;
  private final SerialExecutor openingRoutes;
  private final Logger log;
  private final ErrorReports errors;
  private final StalenessExchange exchange;
  private final SerialExecutor prefetching;
  private final ActorRef<ReporterMessage> self;

  /** The admitted learners whose actors have not taken their slots yet. */
  private final BitSet starting = new BitSet();

  /** The queued runs whose results are to be stored. */
  private List<RunPart> owned = List.of();

  /** The run whose final models the lanes have; null without one. */
  private RunPart ended;

  private Listener listener;
  private LoadProgress loading = new LoadProgress();

  /** Null before the first run. */
  private PythonWatch python;

  private boolean hasOwnCode;
  private PreparedRun run;
  private Readiness readiness;
  private NodeAccumulator accumulator;
  private SilentLinkDetector links;
  private BitSet live = new BitSet();
  private PeriodicReports reports;
  private boolean running;
  private int connections;

  LaneHost(
      ActorContext<ReporterMessage> context,
      TimerScheduler<ReporterMessage> timers,
      NodeContext node) {
    this.node = node;
    cluster = Cluster.get(context.getSystem());
    tasks = new RunTasks(context, timers, this::giveUp);
    log = context.getLog();
    errors = new ErrorReports(node.name(), node.redactsErrors(), log);
    exchange = new StalenessExchange(context.getSelf(), MessageParts.of(context.getSystem()));
    blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
    openingRoutes = new SerialExecutor(blocking);
    prefetching = new SerialExecutor(blocking);
    self = context.getSelf();
  }

  StalenessExchange exchange() {
    return exchange;
  }

  @Override
  public void open(RunDescription description, RunSecret secret, Listener next) {
    listener = next;
    tasks.reset(description.id());
    loading.cancel();
    loading = new LoadProgress();
    hasOwnCode = description.hasOwnCode();
    watchPython(next);
    tasks.every(TELL_LOADING, this::tellLoading);
    tasks.every(START_AGAIN, () -> starting.stream().forEach(learner -> starter(learner).run()));
    starting.clear();
    connections = 0;
    run = null;
    endReports();
    if (description.data().placement().isUndivided()) {
      tasks.whenDone(
          load(() ->
              node.files().open(description, here -> RunAssembly.countOwn(here, node.data()))),
          listener::onCounted);
      return;
    }
    boolean isOwned = owned.contains(RunPart.of(description));
    RunDescription local = isOwned ? node.results().begin(description) : description;
    LaneListener fromLanes =
        new LaneListener(
            description.id(), node.name(), python, listener, tasks.asReporter(), errors, log);
    tasks.whenDone(
        load(() -> new PreparedRun(assemble(local), secret, node.inputLogs(), fromLanes)),
        opened -> {
          opened.fetchCheckpointsWith(
              (_, learner, onUnfit) -> node.files().fetchCheckpoint(description, learner, onUnfit));
          if (description.isSavedOnNodes() && !description.data().placement().isLocal()) {
            opened.preferPeersToCheckpoints();
          }
          if (isOwned) {
            keepFiles(description.id(), () -> node.files().keepOpened(description));
          }
          onOpened(opened);
        });
  }

  private void watchPython(Listener next) {
    endPython();
    Consumer<Runnable> asReporter = tasks.asReporter();
    python =
        new PythonWatch(
            node.clock(),
            calls -> asReporter.accept(() -> next.onSlowCalls(calls)),
            line -> asReporter.accept(() -> next.onNotice(line)));
    python.start();
  }

  /** Frees the threads that the run's Python code blocks, and runs no more of it. */
  void endPython() {
    CloseHelper.close(python);
  }

  private RunAssembly assemble(RunDescription description) {
    RunAssembly assembly =
        node.files().open(description, local -> RunAssembly.open(local, node.data()));
    // A joining node that fails here is dismissed, whereas a learner that fails ends the run.
    assembly.shards().ifPresent(rows -> rows.requireHeapFor(1));
    return assembly;
  }

  private <T> CompletableFuture<T> load(Supplier<T> reader) {
    LoadProgress progress = loading;
    PythonWatch watch = python;
    return CompletableFuture.supplyAsync(
        () ->
            progress.during(() -> {
              node.results().awaitFreeLanes();
              PythonWatch before = watch.bind();
              try {
                return reader.get();
              } finally {
                before.bind();
              }
            }),
        blocking);
  }

  private void tellLoading() {
    if (loading.isActive()) {
      listener.report(
          new CoordinatorMessage.NodeLoading(
              tasks.runId(), node.name(), loading.share(), node.files().isReceiving()));
    }
  }

  private void onOpened(PreparedRun opened) {
    run = opened;
    ended = null;
    loading = opened.loading();
    readiness = null;
    accumulator = exchange.prepare(run, node.name());
    live = run.liveAtFirst();
    node.directory().reset(run.description().learners());
    int remoteNodes = cluster.state().members().count(member -> !isOnThisHost(member));
    int localNodes = Math.max(1, cluster.state().members().count(this::isOnThisHost));
    Route route = node.routeIn(run.description(), localNodes, remoteNodes);
    // Measure after the lanes have freed the learners of the previous run.
    tasks.whenDone(
        node.prepare(opened, route.use().lanes())
            .thenApplyAsync(
                done -> Readiness.measure(opened.assembly(), node, remoteNodes > 0), blocking),
        measured -> onMeasured(route, measured));
  }

  private boolean isOnThisHost(Member member) {
    return member.address().host().equals(cluster.selfMember().address().host());
  }

  private void onMeasured(Route route, Readiness measured) {
    readiness = measured;

    listener.onPrepared(
        new NodeState.Prepared(route, measured.strength(), measured.loads()),
        run.assembly().partitions().clientNames());
  }

  @Override
  public void connect(List<Route> routes, int[] nodeByLearner, Runnable done) {
    int connection = ++connections;
    tasks.whenDone(
        openingRoutes.run(() -> node.openRoutes(routes, nodeByLearner)),
        opened -> {
          expect(live);
          awaitConnection(connection, routes, node.clock().nanoTime(), done);
        });
  }

  /**
   * Polls until the streams are open. A later connection supersedes the wait, as after a departure.
   */
  private void awaitConnection(int connection, List<Route> routes, long sinceNs, Runnable done) {
    if (connection != connections) {
      return;
    }
    if (node.plane().isConnectedTo(routes)) {
      done.run();
      return;
    }
    long nowNs = node.clock().nanoTime();
    // During an outage of the own media driver, the network is not to blame.
    boolean isOverdue = nowNs - sinceNs > UnansweredRoutes.TIMEOUT.toNanos();
    boolean isDown = node.plane().isDown();
    if (isOverdue && !isDown) {
      reportUnanswered(routes);
    }
    long nextSinceNs = isOverdue || isDown ? nowNs : sinceNs;
    tasks.later(() -> awaitConnection(connection, routes, nextSinceNs, done), CONNECT_CHECK);
  }

  /** Gives up a run that has not begun here. A running node only warns: the peer is a newcomer. */
  private void reportUnanswered(List<Route> routes) {
    List<Route> silent =
        routes.stream()
            .filter(route ->
                !route.isSameNode(node.route()) && !node.plane().isConnectedTo(List.of(route)))
            .toList();
    if (silent.isEmpty()) {
      return;
    }
    String line = UnansweredRoutes.describe(silent, routes.size() - 1);
    if (running) {
      warn(line);
    } else {
      connections++;
      giveUp(new DataPlaneException(line, null));
    }
  }

  @Override
  public void begin(long elapsedNs) {
    long startNs = node.clock().nanoTime() - elapsedNs;
    running = true;
    links = new SilentLinkDetector(node.name(), startNs, this::warn);
    checkLinks();
    accumulator.begin(startNs, new RunOutages(node.name(), node.plane()), links);
    // A resumed run is measured from the point of resumption.
    run.beginMeasuring(startNs + (long) (run.description().checkpoints().fromSeconds() * NANOS));
    expect(live);
    node.lanes().all().forEach(Lane::begin);
    Duration interval =
        Duration.ofNanos((long) (run.description().measuring().evaluationSeconds() * NANOS));
    reports = new PeriodicReports(node, tasks, run, accumulator, listener::report);
    tasks.every(interval, reports::next);
    tasks.every(exchange.interval(), () -> exchange.tellVersions(node.clock().nanoTime()));
    tasks.every(TELL_LINKS, () -> exchange.tellLinks(node.hosted(live)));
    tasks.every(CHECK_LINKS, this::checkLinks);
    if (run.isSealed()) {
      tasks.every(TELL_PROGRESS, this::tellProgress);
    }
  }

  private void checkLinks() {
    links.update(node.plane().links(), node.clock().nanoTime());
  }

  /** Records that another node answers on the control plane. */
  private void hearFrom(ActorRef<ReporterMessage> reporter) {
    // During an outage of the own media driver, no link is to blame.
    if (running && !node.plane().isDown()) {
      String name = node.membership().nameOf(NodeAddress.text(reporter.path().address()));
      links.hear(name, node.clock().nanoTime());
    }
  }

  private void tellProgress() {
    tasks.whenDone(
        node.onEachLane(Lane::progress),
        lanes -> lanes.forEach(each -> exchange.tellProgress(each, node.clock().nanoTime())));
  }

  /** Makes grid rows wait for all live learners, and cover the holders on this node. */
  private void expect(BitSet expected) {
    if (running) {
      run.grid().expect(expected, node.hosted(expected));
    }
  }

  @Override
  public void change(List<LearnerChange> changes, BitSet nowLive, BitSet known) {
    live = nowLive;
    // Not earlier: a row recorded without the joining learners would never complete.
    tasks.whenDone(node.onEachLane(lane -> lane.change(changes, known)), done -> expect(nowLive));
  }

  @Override
  public void anneal(Anneal decided) {
    run.onAnneal(decided);
  }

  @Override
  public void loadRows(int learner, Runnable done) {
    tasks.whenDone(node.laneOf(learner).loadRows(learner), loaded -> done.run());
  }

  @Override
  public void tryLoadRows(int learner, Runnable done, Runnable noRoom) {
    tasks.whenDone(
        node.laneOf(learner).loadRows(learner).handle((loaded, fault) -> fault),
        fault -> {
          if (fault == null) {
            done.run();
          } else if (ErrorLine.unwrapped(fault) instanceof HeapFullException full) {
            warn(full.getMessage());
            noRoom.run();
          } else {
            giveUp(fault);
          }
        });
  }

  @Override
  public void start(
      int learner, int incarnation, Optional<LearnerImage> earlier, LongConsumer done) {
    starting.set(learner);
    tasks.whenDone(
        node.laneOf(learner).admit(learner, incarnation, earlier, starter(learner)),
        updates -> {
          starting.clear(learner);
          done.accept(updates);
        });
  }

  private Runnable starter(int learner) {
    int lane = node.plane().laneOf(NodeContext.LOCAL, learner);
    return () -> node.shards().start(learner, lane);
  }

  @Override
  public void save(int learner, Consumer<LearnerImage> done) {
    tasks.whenDone(node.laneOf(learner).release(learner, true), done);
  }

  @Override
  public void discard(int learner) {
    starting.clear(learner);
    tasks.whenDone(node.laneOf(learner).release(learner, false), none -> {});
  }

  @Override
  public void stop(
      boolean isUnfinished, boolean hasMetTarget, Consumer<CoordinatorMessage.NodeEnded> done) {
    loading.cancel();
    connections++;
    tasks.cancelTimed();
    if (running) {
      endReports();
      new RunShutdown(
              node,
              tasks,
              blocking,
              run,
              accumulator,
              readiness.memory(),
              hasMetTarget,
              listener::report,
              result -> {
                ended = RunPart.of(run.description());
                endPython();
                done.accept(result);
              })
          .begin(isUnfinished);
    } else {
      endPython();
    }
  }

  @Override
  public RestoredQueue restoreQueue() {
    return node.results().restore(node.files()::restore);
  }

  @Override
  public void storeQueue(StoredQueue queue) {
    node.results().storeQueue(queue);
    owned = queue.runs().stream().map(QueuedRun::part).toList();
    node.files().retainPrefetched(owned.stream().map(RunPart::runId).toList());
  }

  @Override
  public void accept(
      CoordinatorMessage.Submit submission,
      boolean isWaiting,
      Consumer<Optional<String>> written,
      Runnable ready) {
    RunDescription next = submission.run();
    log.info("run {}: submitted by {}", next.id(), submission.owner());
    node.results()
        .add(
            submission,
            failure ->
                self.tell(
                    new RunTasks.Task(() ->
                        written.accept(
                            failure.map(reason ->
                                NodeName.before(
                                    node.name(),
                                    "cannot store the run on its disk (%s): free some space there, or set the node's XDG_STATE_HOME to a directory that it can write"
                                        .formatted(reason)))))));
    if (isWaiting) {
      String submitter = NodeAddress.text(submission.submitter().path().address());
      keepFiles(next.id(), () -> node.files().prefetch(next, submitter))
          .thenAccept(isComplete -> {
            if (isComplete) {
              self.tell(new RunTasks.Task(ready));
            }
          });
    }
  }

  /** Gets the files of a run that its submitter serves, and stores where they are. */
  private CompletionStage<Boolean> keepFiles(String runId, BooleanSupplier download) {
    return prefetching.run(() -> {
      boolean isComplete = download.getAsBoolean();
      node.results().addKept(runId, node.files().keptOf(runId));
      return isComplete;
    });
  }

  @Override
  public void keepResults(StoredOutcome outcome) {
    boolean hasModels = outcome.node() >= 0 && RunPart.of(outcome.run()).equals(ended);
    node.results().finish(outcome, hasModels ? Optional.of(run) : Optional.empty(), node);
  }

  @Override
  public List<ClusterStatus.WaitingRun> results() {
    return node.results().runs();
  }

  void onCurvePoint(ReporterMessage.CurvePoint point) {
    if (run != null
        && owned.contains(point.part())
        && point.part().equals(RunPart.of(run.description()))) {
      // The columns of memory describe a submitter.
      MetricsRow.Memory unknown = new MetricsRow.Memory(Double.NaN, null);
      node.results()
          .addRow(point.part(), MetricsRow.of(point.progress(), run.description(), unknown));
    }
  }

  @Override
  public void leave() {
    node.leave().run();
  }

  @Override
  public void warn(String line) {
    log.warn("run {}: {}", tasks.runId(), line);
  }

  private void endReports() {
    if (running) {
      running = false;
      reports.end();
      // Otherwise the rows of this run would stay in memory while the next run loads.
      reports = null;
    }
  }

  void onLinkTraffic(ReporterMessage.LinkTraffic traffic) {
    hearFrom(traffic.from());
    tasks.ifOf(traffic.runId(), () -> exchange.hear(traffic));
  }

  void onAdvanced(ReporterMessage.Advanced advanced) {
    tasks.ifOf(advanced.runId(), () -> exchange.hear(advanced, node.clock().nanoTime()));
  }

  void onRecorded(ReporterMessage.Recorded recorded) {
    hearFrom(recorded.from());
    node.membership().hear(recorded.from().path().address());
    tasks.ifOf(recorded.runId(), () -> exchange.hear(recorded, node.clock().nanoTime()));
  }

  private boolean areOnLanes(String runId) {
    return ended != null && ended.runId().equals(runId);
  }

  void onReadLinks(ReporterMessage.ReadLinks read) {
    if (areOnLanes(read.runId())) {
      exchange.answer(read);
    } else {
      node.results().answer(read);
    }
  }

  void onReadModel(ReporterMessage.ReadModel read) {
    int learner = read.learner();
    if (!areOnLanes(read.runId())) {
      node.results().answer(read);
      return;
    }
    // Not as a task of the current run, which the next run would cancel.
    node.laneOf(learner)
        .parameters(learner, read.from(), ModelPart.MAX_PARAMETERS)
        .thenAccept(values ->
            read.replyTo()
                .tell(
                    values == null
                        ? ModelPart.none(learner)
                        : new ModelPart(learner, read.from(), values)));
  }

  void onReadPredictions(ReporterMessage.ReadPredictions read) {
    if (!areOnLanes(read.runId())) {
      read.replyTo().tell(ModelPart.none(read.learner()));
      return;
    }
    node.laneOf(read.learner())
        .predictions(read.learner(), read.from(), ModelPart.MAX_PARAMETERS)
        .thenAccept(
            values -> read.replyTo().tell(new ModelPart(read.learner(), read.from(), values)));
  }

  private void giveUp(Throwable fault) {
    if (ErrorLine.unwrapped(fault) instanceof CancellationException) {
      return;
    }
    String cause = errors.ofNode(tasks.runId(), fault);
    // A node that has no learners yet only stays out of a run whose code fails or is refused there.
    boolean isOfCode = run == null && hasOwnCode;
    listener.onFailed(
        new NodeState.Failure(
            NodeName.before(node.name(), cause), ErrorLine.kindOf(fault), isOfCode));
  }
}
