package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.lane.LearnerImage;
import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.measure.NodeStrength;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.FaultKind;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RestoredQueue;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.StoredOutcome;
import dev.starling.cluster.messages.StoredQueue;
import dev.starling.cluster.reporter.NodeProtocol;
import dev.starling.cluster.reporter.RunHost;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.NodeReport;
import dev.starling.python.PythonCall;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The real {@link NodeProtocol} over lanes that only count updates. The lanes check what is asked
 * of them.
 */
final class VirtualNode implements RunHost {
  /** More than one part. Its content is checked on arrival. */
  private static final byte[] STATE = new byte[140_000];

  static {
    new Random(64).nextBytes(STATE);
  }

  static final class Slot {
    long updates;
    boolean isPresent;
    boolean hasAllSteps;
    double speed = 1;
  }

  final String name;
  final double joinedSeconds;
  final NodeProtocol protocol;
  final ActorRef<ReporterMessage> reporter;
  final Map<Integer, Slot> slots = new TreeMap<>();
  final Set<Integer> everSaved = new HashSet<>();
  final Map<RunPart, Set<Integer>> keptModels = new HashMap<>();
  final Map<RunPart, StoredOutcome> stored = new LinkedHashMap<>();
  final List<String> opened = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();
  final Map<RunPart, CoordinatorMessage.Submit> submissions = new HashMap<>();
  StoredQueue queue = StoredQueue.EMPTY;
  List<RestoredQueue.Saved> checkpoints = List.of();
  boolean isDiskFull;
  NodeStrength strength = NodeStrength.UNKNOWN;
  int maxLearners = Integer.MAX_VALUE;
  int rowRequests;
  Route route;
  double loadSeconds = 0.1;
  double rowSeconds;
  List<String> clients = List.of();
  boolean isAlive = true;
  boolean isReachable = true;
  double leavingSeconds = Double.NaN;
  boolean isRunning;
  Anneal anneal = Anneal.NONE;
  List<String> firstPlacement;
  final Set<String> everRouted = new HashSet<>();

  private final VirtualNodes cluster;
  private final VirtualNetwork network;
  private final Set<Integer> rows = new HashSet<>();
  RunDescription run;
  private Listener listener;
  private boolean isLoaded;
  private boolean hasStopped;
  private int connections;

  /** The time at which the call that blocks the lanes began; NaN without one. */
  private double hangSeconds = Double.NaN;

  private Runnable afterHang = () -> {};
  private List<String> placement;
  private double startSeconds;

  /**
   * Starts a node.
   *
   * @param before the dead node whose disk this one has; null for an empty disk
   */
  VirtualNode(String name, VirtualNodes cluster, VirtualNode before) {
    if (before != null) {
      queue = before.queue;
      submissions.putAll(before.submissions);
      stored.putAll(before.stored);
      keptModels.putAll(before.keptModels);
      checkpoints = before.checkpoints;
    }
    this.name = name;
    this.cluster = cluster;
    network = cluster.network;
    joinedSeconds = network.seconds();
    route = new Route(name, "127.0.0.1", name, 1, 1, 1, 64L << 30);
    reporter = network.actor(name, this::receive);
    protocol =
        new NodeProtocol(
            name,
            reporter,
            this,
            MessageParts.NONE,
            (delay, task) -> whileAlive(delay.toNanos() / 1e9, task),
            network::nowNs);
  }

  private void receive(ReporterMessage message) {
    if (isAlive && isReachable) {
      protocol.receive(message);
      if (message instanceof ReporterMessage.Release release) {
        stored.remove(release.part());
        keptModels.remove(release.part());
      }
    }
  }

  private void whileAlive(double seconds, Runnable task) {
    network.after(
        seconds,
        () -> {
          if (isAlive) {
            task.run();
          }
        });
  }

  private void later(double seconds, Runnable task) {
    Listener ofRun = listener;
    whileAlive(
        seconds,
        () -> {
          if (ofRun.equals(listener)) {
            task.run();
          }
        });
  }

  boolean isStaying() {
    return isAlive && Double.isNaN(leavingSeconds);
  }

  boolean isConnecting() {
    return connections > 0 && !isRunning;
  }

  boolean knowsRun() {
    return run != null;
  }

  boolean hasStopped() {
    return hasStopped;
  }

  void raise(String cause) {
    listener.onFailed(new NodeState.Failure("node " + name + ": " + cause, FaultKind.OTHER, true));
  }

  /** Blocks the lanes in a call of Python, whose earlier calls took up to {@code slowest}. */
  void hang(String method, OptionalDouble slowest) {
    hangSeconds = network.seconds();
    reportHang(method, slowest);
  }

  private void reportHang(String method, OptionalDouble slowest) {
    if (!Double.isNaN(hangSeconds)) {
      Runnable abandon =
          () -> {
            raise("abandoned");
            endHang();
          };
      listener.onSlowCalls(
          List.of(
              new PythonCall(
                  method,
                  7,
                  network.seconds() - hangSeconds,
                  slowest.isEmpty(),
                  slowest.orElse(0),
                  abandon)));
      later(1, () -> reportHang(method, slowest));
    }
  }

  void endHang() {
    hangSeconds = Double.NaN;
    afterHang.run();
  }

  void askToLeave() {
    leavingSeconds = network.seconds();
    protocol.leave();
  }

  @Override
  public void open(RunDescription description, RunSecret secret, Listener next) {
    assertThat(cluster.secrets.computeIfAbsent(startOf(description), id -> secret))
        .isEqualTo(secret);
    run = description;
    opened.add(run.id());
    listener = next;
    slots.clear();
    rows.clear();
    isLoaded = false;
    isRunning = false;
    hasStopped = false;
    later(
        loadSeconds,
        () -> {
          if (maxLearners == 0) {
            failForHeap();
            return;
          }
          isLoaded = true;
          listener.onPrepared(new NodeState.Prepared(route, strength, List.of()), clients);
        });
    later(1, this::tick);
  }

  private static String startOf(RunDescription run) {
    return run.id() + "'".repeat(run.checkpoints().restarts());
  }

  private void tick() {
    if (hasStopped) {
      return;
    }
    later(1, this::tick);
    if (!isLoaded) {
      listener.report(new CoordinatorMessage.NodeLoading(run.id(), name, 0, false));
    }
    long limit = run.limits().updates() == 0 ? Long.MAX_VALUE : run.limits().updates();
    slots.forEach((learner, slot) -> {
      if (isRunning && slot.isPresent) {
        slot.updates = Math.min(limit, slot.updates + 1);
        if (slot.updates == limit) {
          listener.onFinished(learner);
        }
      }
    });
  }

  @Override
  public void connect(List<Route> routes, int[] nodeByLearner, Runnable done) {
    int connection = ++connections;
    placement =
        Arrays.stream(nodeByLearner)
            .mapToObj(index -> index < 0 ? "" : routes.get(index).node())
            .toList();
    routes.forEach(each -> everRouted.add(each.node()));
    later(
        0.3,
        () -> {
          if (connection == connections) {
            done.run();
          }
        });
  }

  @Override
  public void begin(long elapsedNs) {
    assertThat(isRunning || hasStopped).as("%s begins twice", name).isFalse();
    if (elapsedNs == 0) {
      assertThat(placement).as("the placement at the start").doesNotContain("");
    }
    firstPlacement = placement;
    isRunning = true;
    startSeconds = network.seconds() - elapsedNs / 1e9;
  }

  @Override
  public void change(List<LearnerChange> changes, BitSet live, BitSet known) {
    for (LearnerChange change : changes) {
      Slot slot = slots.get(change.learner());
      assertThat(slot).as("the slot for %s", change).isNotNull();
      switch (change.kind()) {
        case START, AWAIT_MODEL -> slot.isPresent = true;
        case SPEED -> slot.speed = change.speed();
        case LEAVE, CRASH -> {
          slot.isPresent = false;
          slot.updates = 0;
        }
      }
    }
  }

  @Override
  public void anneal(Anneal decided) {
    anneal = decided;
  }

  @Override
  public void loadRows(int learner, Runnable done) {
    tryLoadRows(learner, done, this::failForHeap);
  }

  @Override
  public void tryLoadRows(int learner, Runnable done, Runnable noRoom) {
    assertThat(isLoaded).as("%s gets a learner before its data", name).isTrue();
    rowRequests++;
    rows.add(learner);
    later(rowSeconds, rows.size() <= maxLearners ? done : noRoom);
  }

  private void failForHeap() {
    listener.onFailed(new NodeState.Failure("node " + name + ": too little heap", FaultKind.HEAP));
  }

  @Override
  public void start(
      int learner, int incarnation, Optional<LearnerImage> earlier, LongConsumer done) {
    assertThat(hasStopped).as("learner %d starts after the stop", learner).isFalse();
    boolean hasState = earlier.filter(image -> image.bytes().length > 0).isPresent();
    Slot slot = new Slot();
    slot.isPresent = run.churn().liveAtFirst(run.learners()).get(learner);
    assertThat(slots.put(learner, slot)).as("a second slot").isNull();
    slot.hasAllSteps = earlier.map(LearnerImage::hasAllSteps).orElse(true);
    if (earlier.isPresent()) {
      assertThat(!slot.hasAllSteps || cluster.unclaimedBudgets.remove(learner))
          .as("learner %d gets its privacy budget only once", learner)
          .isTrue();
      assertThat(
              hasState
                  ? Arrays.equals(earlier.get().bytes(), STATE)
                  : run.checkpoints().isResumed() || cluster.lostWithNode.contains(learner))
          .as("learner %d keeps its model on %s at %s s", learner, name, network.seconds())
          .isTrue();
      assertThat(cluster.incarnations.add(startOf(run) + "/" + learner + "/" + incarnation))
          .as("a new incarnation")
          .isTrue();
      slot.updates = earlier.get().updates();
      later(
          0.01,
          () ->
              listener.onResumed(
                  new ResumedLearner(
                      learner,
                      incarnation,
                      slot.updates,
                      hasState ? ModelOrigin.CHECKPOINT : ModelOrigin.PUSH,
                      ResumedLearner.NOBODY,
                      1)));
    }
    later(0.05, () -> done.accept(slot.updates));
  }

  @Override
  public void save(int learner, Consumer<LearnerImage> done) {
    rows.remove(learner);
    Slot slot = slots.remove(learner);
    if (slot.hasAllSteps) {
      cluster.unclaimedBudgets.add(learner);
    }
    everSaved.add(learner);
    cluster.lostWithNode.remove(learner);
    later(0.2, () -> done.accept(new LearnerImage(slot.updates, slot.hasAllSteps, STATE)));
  }

  @Override
  public void discard(int learner) {
    rows.remove(learner);
    slots.remove(learner);
  }

  @Override
  public void stop(
      boolean isUnfinished, boolean hasMetTarget, Consumer<CoordinatorMessage.NodeEnded> done) {
    hasStopped = true;
    if (isRunning) {
      isRunning = false;
      List<LearnerScore> scores =
          slots.entrySet().stream()
              .filter(slot -> slot.getValue().isPresent)
              .map(slot -> new LearnerScore(slot.getKey(), slot.getValue().updates, 1, 1, false))
              .toList();
      NodeReport report =
          NodeReport.builder(
                  run.id(),
                  name,
                  CounterSnapshot.ofLanes(
                      network.seconds() - startSeconds, CounterTotals.none(), false),
                  LearnerGauges.NONE)
              .laneBusy(new double[1])
              .build();
      afterHang =
          () ->
              later(
                  2,
                  () ->
                      done.accept(
                          new CoordinatorMessage.NodeEnded(
                              report, scores, scores, ConsensusMoments.NONE)));
      if (Double.isNaN(hangSeconds)) {
        afterHang.run();
      }
    }
  }

  @Override
  public RestoredQueue restoreQueue() {
    return new RestoredQueue(queue, List.copyOf(submissions.values()), checkpoints);
  }

  @Override
  public void storeQueue(StoredQueue now) {
    queue = now;
    submissions.keySet().retainAll(now.runs().stream().map(QueuedRun::part).toList());
  }

  @Override
  public void accept(
      CoordinatorMessage.Submit submission,
      boolean isWaiting,
      Consumer<Optional<String>> written,
      Runnable ready) {
    if (!isDiskFull) {
      submissions.put(RunPart.of(submission.run()), submission);
    }
    whileAlive(0.01, () -> written.accept(Optional.of(name + " is full").filter(_ -> isDiskFull)));
    whileAlive(0.1, ready);
  }

  @Override
  public void keepResults(StoredOutcome outcome) {
    RunPart part = RunPart.of(outcome.run());
    assertThat(Optional.ofNullable(stored.put(part, outcome)).filter(StoredOutcome::isUsable))
        .as("an earlier outcome")
        .isEmpty();
    if (outcome.node() >= 0) {
      assertThat(RunPart.of(run)).as("the run on the lanes").isEqualTo(part);
      keptModels.put(part, Set.copyOf(slots.keySet()));
    }
  }

  @Override
  public List<ClusterStatus.WaitingRun> results() {
    return stored.values().stream().map(StoredOutcome::entry).toList();
  }

  @Override
  public void leave() {
    cluster.onLeft(this);
  }

  @Override
  public void warn(String line) {
    warnings.add(line);
  }
}
