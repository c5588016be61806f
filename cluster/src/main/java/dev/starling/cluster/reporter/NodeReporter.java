package dev.starling.cluster.reporter;

import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.typed.Cluster;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.churn.SilentLinkDetector;
import dev.starling.cluster.lane.Lane;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ModelPart;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.WholeMessages;
import dev.starling.data.LoadProgress;
import dev.starling.measure.NodeMemory;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * The actor that executes the coordinator's commands on one node's lanes, and reports their state.
 * It never blocks: lanes answer asynchronously, and slow work (loading data, opening streams) runs
 * on the blocking dispatcher. Each answer carries its run id and is dropped once that run is over,
 * so that a late answer is not applied to the next run.
 */
public final class NodeReporter extends AbstractBehavior<ReporterMessage> {
  public static final ServiceKey<ReporterMessage> KEY =
      ServiceKey.create(ReporterMessage.class, "node-reporter");

  private static final Duration CONNECT_CHECK = Duration.ofMillis(10);
  private static final Duration TELL_LINKS = Duration.ofSeconds(1);
  private static final Duration TELL_LOADING = Duration.ofSeconds(3);
  private static final Duration CHECK_LINKS = Duration.ofMillis(250);
  private static final Duration TELL_PROGRESS = Duration.ofMillis(250);
  private static final double NANOS = 1e9;
  private static final long NOT_RUNNING = -1;

  private final NodeContext node;
  private final RunTasks tasks;
  private final Executor blocking;
  private final SerialExecutor openingRoutes;
  private final Logger log;
  private final ErrorReports errors;
  private final MessageParts parts;
  private final StalenessExchange exchange;

  private ActorRef<CoordinatorMessage> coordinator;
  private ReporterMessage.Remember kept = ReporterMessage.Remember.NOTHING;
  private RunDescription asked;
  private LoadProgress loading = new LoadProgress();
  private PreparedRun run;
  private Readiness readiness;

  private NodeAccumulator accumulator;
  private SilentLinkDetector links;
  private ReturnNotices resumed;
  private long startNs;
  private LiveLearners learners = new LiveLearners(new BitSet());
  private PeriodicReports reports;
  private boolean running;

  private int connections;

  /** The final message of the run, kept for a coordinator that asks again; null before the end. */
  private CoordinatorMessage.NodeEnded end;

  private NodeReporter(
      ActorContext<ReporterMessage> context,
      TimerScheduler<ReporterMessage> timers,
      NodeContext node) {
    super(context);
    this.node = node;
    tasks = new RunTasks(context, timers, this::giveUp);
    this.log = context.getLog();
    errors = new ErrorReports(node.name(), node.redactsErrors(), log);
    parts = MessageParts.of(context.getSystem());
    exchange = new StalenessExchange(context.getSelf(), parts);
    this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
    openingRoutes = new SerialExecutor(blocking);
    context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
    ActorRef<Receptionist.Listing> listings =
        context.messageAdapter(
            Receptionist.Listing.class, listing -> new Reporters(listing.getServiceInstances(KEY)));
    context.getSystem().receptionist().tell(Receptionist.subscribe(KEY, listings));
  }

  public static Behavior<ReporterMessage> create(NodeContext node) {
    return WholeMessages.joined(
        Behaviors.setup(
            context -> Behaviors.withTimers(timers -> new NodeReporter(context, timers, node))));
  }

  @Override
  public Receive<ReporterMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(ReporterMessage.Prepare.class, this::onPrepare)
        .onMessage(ReporterMessage.Connect.class, m -> of(m.runId(), () -> connect(m)))
        .onMessage(ReporterMessage.Begin.class, m -> of(m.runId(), () -> begin(m.elapsedNs())))
        .onMessage(ReporterMessage.Change.class, m -> of(m.runId(), () -> change(m)))
        .onMessage(ReporterMessage.Stop.class, m -> of(m.runId(), this::stop))
        .onMessage(ReporterMessage.Remember.class, this::onRemember)
        .onMessage(ReporterMessage.Recall.class, this::onRecall)
        .onMessage(ReporterMessage.ReadModel.class, this::onReadModel)
        .onMessage(ReporterMessage.Leave.class, this::onLeave)
        .onMessage(ReporterMessage.Recorded.class, this::onRecorded)
        .onMessage(ReporterMessage.LinkTraffic.class, this::onLinkTraffic)
        .onMessage(
            ReporterMessage.Advanced.class,
            m -> of(m.runId(), () -> exchange.hear(m, node.clock().nanoTime())))
        .onMessage(
            ReporterMessage.ReadLinks.class, m -> of(tasks.runId(), () -> exchange.answer(m)))
        .onMessage(Reporters.class, m -> of(tasks.runId(), () -> exchange.meet(m.all())))
        .onMessage(RunTasks.OfRun.class, m -> of(m.runId(), m.task()))
        .build();
  }

  private Behavior<ReporterMessage> onPrepare(ReporterMessage.Prepare prepare) {
    coordinator = prepare.coordinator();
    if (prepare.run().equals(asked)) {
      if (run != null) {
        tellPrepared();
      }
      return this;
    }
    asked = prepare.run();
    tasks.reset(asked.id());
    loading.cancel();
    loading = new LoadProgress();
    tasks.every(TELL_LOADING, this::tellLoading);
    end = null;
    connections = 0;
    run = null;
    endReports();
    if (asked.data().placement().isUndivided()) {
      countOwn();
      return this;
    }
    Consumer<Runnable> asReporter = tasks.asReporter();
    PreparedRun.Listener listener =
        new LaneListener(
            asked.id(),
            learner -> asReporter.accept(() -> onFinished(learner)),
            back -> asReporter.accept(() -> onResumed(back)),
            errors,
            log);
    tasks.whenDone(
        load(
            () ->
                new PreparedRun(open(prepare.run()), prepare.secret(), node.inputLogs(), listener)),
        this::onOpened);
    return this;
  }

  private RunAssembly open(RunDescription description) {
    RunAssembly assembly = RunAssembly.open(description, node.data());
    // A joining node that fails here is dismissed, whereas a learner that fails ends the run.
    assembly.shards().ifPresent(rows -> rows.requireHeapFor(1));
    return assembly;
  }

  private <T> CompletableFuture<T> load(Supplier<T> reader) {
    LoadProgress progress = loading;
    return CompletableFuture.supplyAsync(() -> progress.during(reader), blocking);
  }

  private void tellLoading() {
    if (loading.isActive()) {
      coordinator.tell(
          new CoordinatorMessage.NodeLoading(tasks.runId(), node.name(), loading.share()));
    }
  }

  /** Counts the node's local samples, from which the coordinator assigns learners. */
  private void countOwn() {
    RunDescription counted = asked;
    tasks.whenDone(
        load(() -> RunAssembly.countOwn(counted, node.data())),
        samples ->
            coordinator.tell(
                new CoordinatorMessage.NodeHolds(
                    tasks.runId(), getContext().getSelf(), node.name(), samples)));
  }

  private void onOpened(PreparedRun opened) {
    run = opened;
    loading = opened.loading();
    readiness = null;
    accumulator = exchange.prepare(run, node.name());
    learners = new LiveLearners(run.liveAtFirst());
    resumed = new ReturnNotices(tasks.runId(), node.name());
    node.directory().reset(run.description().learners());
    boolean hasOtherHosts = hasOtherHosts();
    // Measure after the lanes have freed the learners of the previous run.
    tasks.whenDone(
        node.prepare(opened)
            .thenApplyAsync(
                done -> Readiness.measure(opened.assembly(), node, hasOtherHosts), blocking),
        this::onMeasured);
  }

  private boolean hasOtherHosts() {
    Cluster cluster = Cluster.get(getContext().getSystem());
    return cluster
        .state()
        .members()
        .exists(member -> !member.address().host().equals(cluster.selfMember().address().host()));
  }

  private void onMeasured(Readiness measured) {
    readiness = measured;

    tellPrepared();
  }

  private void tellPrepared() {
    if (readiness == null) {
      // The message is sent when the measurement completes.
      return;
    }
    long elapsedNs = running ? node.clock().nanoTime() - startNs : NOT_RUNNING;
    coordinator.tell(
        new CoordinatorMessage.NodePrepared(
            tasks.runId(),
            node.route(),
            getContext().getSelf(),
            elapsedNs,
            readiness.strength(),
            readiness.loads()));
    resumed.tell(coordinator);
    if (run != null) {
      CoordinatorMessage.SitesNamed named =
          new CoordinatorMessage.SitesNamed(tasks.runId(), run.assembly().partitions().siteNames());
      if (named.isWorthSending()) {
        coordinator.tell(named);
      }
    }
  }

  private void connect(ReporterMessage.Connect connect) {
    if (run == null) {
      return;
    }
    int connection = ++connections;
    tasks.whenDone(
        openingRoutes.run(() -> node.openRoutes(connect)),
        done -> {
          expect(learners.live());
          awaitConnection(connection, connect.routes(), node.clock().nanoTime());
        });
  }

  /**
   * Polls until the streams are open. A later Connect supersedes the wait, as after a departure.
   */
  private void awaitConnection(int connection, List<Route> routes, long sinceNs) {
    if (connection != connections) {
      return;
    }
    if (node.plane().isConnectedTo(routes)) {
      coordinator.tell(new CoordinatorMessage.NodeConnected(tasks.runId(), node.name()));
      tellIfFinished();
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
    tasks.later(() -> awaitConnection(connection, routes, nextSinceNs), CONNECT_CHECK);
  }

  /** Gives up a run that has not begun here. A running node only warns: the peer is a newcomer. */
  private void reportUnanswered(List<Route> routes) {
    List<Route> silent =
        routes.stream()
            .filter(
                route -> !route.equals(node.route()) && !node.plane().isConnectedTo(List.of(route)))
            .toList();
    if (silent.isEmpty()) {
      return;
    }
    String line = UnansweredRoutes.describe(silent, routes.size() - 1);
    if (running) {
      log.warn("run {}: {}", tasks.runId(), line);
    } else if (end == null) {
      connections++;
      giveUp(new DataPlaneException(line, null));
    }
  }

  private void begin(long elapsedNs) {
    if (running || end != null || run == null) {
      return;
    }
    startNs = node.clock().nanoTime() - elapsedNs;
    running = true;
    String runId = tasks.runId();
    links =
        new SilentLinkDetector(node.name(), startNs, line -> log.warn("run {}: {}", runId, line));
    checkLinks();
    accumulator.begin(startNs, new RunOutages(node.name(), node.plane()), links);
    // A resumed run is measured from the point of resumption.
    run.beginMeasuring(startNs + (long) (run.description().checkpoints().fromSeconds() * NANOS));
    expect(learners.live());
    node.lanes().all().forEach(Lane::begin);
    Duration interval =
        Duration.ofNanos((long) (run.description().measuring().evaluationSeconds() * NANOS));
    reports = new PeriodicReports(node, tasks, run, accumulator, this::tellCoordinator);
    tasks.every(interval, reports::next);
    tasks.every(exchange.interval(), () -> exchange.tellVersions(node.clock().nanoTime()));
    tasks.every(TELL_LINKS, () -> exchange.tellLinks(node.hosted(learners.live())));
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

  private void change(ReporterMessage.Change change) {
    if (!running) {
      return;
    }
    learners.apply(change);
    BitSet known = BitSet.valueOf(change.known());
    BitSet expected = learners.live();
    tasks.whenDone(
        node.onEachLane(lane -> lane.change(change.changes(), known)),
        done -> {
          // Not earlier: a row recorded without the joining learners would never complete.
          expect(expected);
          tellIfFinished();
        });
  }

  private void onResumed(ResumedLearner back) {
    learners.onResumed(back.learner());
    resumed.add(back, coordinator);
  }

  private void onFinished(int learner) {
    learners.onFinished(learner);
    tellIfFinished();
  }

  private void tellIfFinished() {
    if (running && learners.areFinished(node)) {
      coordinator.tell(
          new CoordinatorMessage.NodeFinished(tasks.runId(), node.name(), learners.finished()));
    }
  }

  private void stop() {
    loading.cancel();
    if (end != null) {
      tellCoordinator(end);
    }
    if (!running) {
      return;
    }
    endReports();
    tasks.cancelTimed();
    boolean isFinished = learners.hasAsManyAsLiveHere(node);
    new RunShutdown(
            node,
            tasks,
            blocking,
            run,
            accumulator,
            readiness == null ? NodeMemory.NONE : readiness.memory(),
            this::tellCoordinator,
            ended -> {
              end = ended;
              tellCoordinator(ended);
            })
        .begin(!isFinished);
  }

  /** Sends a message whose size grows with the number of learners. */
  private void tellCoordinator(CoordinatorMessage message) {
    parts.tell(coordinator, message, asked.learners());
  }

  private void endReports() {
    if (running) {
      running = false;
      reports.end();
      // Otherwise the rows of this run would stay in memory while the next run loads.
      reports = null;
    }
  }

  private Behavior<ReporterMessage> onLinkTraffic(ReporterMessage.LinkTraffic traffic) {
    hearFrom(traffic.from());
    return of(traffic.runId(), () -> exchange.hear(traffic));
  }

  private Behavior<ReporterMessage> onRecorded(ReporterMessage.Recorded recorded) {
    hearFrom(recorded.from());
    node.membership().hear(recorded.from().path().address());
    return of(recorded.runId(), () -> exchange.hear(recorded, node.clock().nanoTime()));
  }

  private Behavior<ReporterMessage> onRemember(ReporterMessage.Remember remember) {
    kept = remember;
    return this;
  }

  private Behavior<ReporterMessage> onRecall(ReporterMessage.Recall recall) {
    int learners = kept.record().stream().mapToInt(record -> record.run().learners()).sum();
    parts.tell(
        recall.coordinator(),
        new CoordinatorMessage.Recalled(getContext().getSelf(), kept),
        learners);
    return this;
  }

  private Behavior<ReporterMessage> onReadModel(ReporterMessage.ReadModel read) {
    int learner = read.learner();
    if (run == null || !read.runId().equals(tasks.runId()) || end == null) {
      read.replyTo().tell(ModelPart.none(learner));
      return this;
    }
    tasks.whenDone(
        node.laneOf(learner).parameters(learner, read.from(), ModelPart.MAX_PARAMETERS),
        values ->
            read.replyTo()
                .tell(
                    values == null
                        ? ModelPart.none(learner)
                        : new ModelPart(learner, read.from(), values)));
    return this;
  }

  private Behavior<ReporterMessage> onLeave(ReporterMessage.Leave leave) {
    log.info(leave.withAll() ? "told to end with the cluster" : "told to leave the cluster");
    (leave.withAll() ? node.end() : node.leave()).run();
    return this;
  }

  private void giveUp(Throwable fault) {
    if (ErrorLine.unwrapped(fault) instanceof CancellationException) {
      return;
    }
    String cause = errors.ofNode(tasks.runId(), fault);
    coordinator.tell(
        new CoordinatorMessage.NodeFailed(
            tasks.runId(), getContext().getSelf(), node.name(), cause, ErrorLine.isOfData(fault)));
  }

  private Behavior<ReporterMessage> of(String runId, Runnable task) {
    tasks.ifOf(runId, task);
    return this;
  }

  /** The reporters of all nodes, including this one. */
  private record Reporters(Set<ActorRef<ReporterMessage>> all)
      implements ReporterMessage, NoSerializationVerificationNeeded {}
}
