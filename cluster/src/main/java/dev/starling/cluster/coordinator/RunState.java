package dev.starling.cluster.coordinator;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.measure.SteadyWindow;
import dev.starling.metrics.ReportAggregator;
import dev.starling.run.DataPlacement;
import dev.starling.run.RunDescription;
import dev.starling.summary.RunEnd;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The coordinator's state of one run: the nodes, their progress, and the placement of learners.
 * {@link RunLifecycle} makes the decisions; this class sends only what it is told to. Used by one
 * thread.
 */
final class RunState {
  private RunDescription description;
  private final RunSecret secret;
  private final MessageParts parts;
  private final MembershipLog membershipLog;
  private final Map<ActorRef<ReporterMessage>, RunNode> nodes = new LinkedHashMap<>();
  private final PlacementTable slots;
  private final DataAffinity dataAffinity;
  private final StageAffinity stageAffinity;
  private final SparedNodes spared = new SparedNodes();
  private final ReportRound round = new ReportRound();
  private final UnheardLearners unheard = new UnheardLearners();
  private final NodeResults ends = new NodeResults();
  private final ChurnSchedule churn;
  private final ReportAggregator statistics;
  private final SteadyWindow window = new SteadyWindow();

  /** The client that receives the run's events: the submitter, or whichever attached last. */
  private ActorRef<RunEvent> follower;

  private List<String> clients = List.of();
  private RunPhase phase = RunPhase.PREPARING;
  private RunEnd reason;
  private String failure = "";

  /**
   * Creates the state of a run in its first phase.
   *
   * @param secret the key that encrypts the run's frames, or none
   * @param parts sends messages whose size grows with the number of learners
   */
  RunState(
      RunDescription description,
      RunSecret secret,
      ActorRef<RunEvent> submitter,
      MembershipLog membershipLog,
      MessageParts parts) {
    this.description = description;
    this.secret = secret;
    this.parts = parts;
    follower = submitter;
    this.membershipLog = membershipLog;
    slots = new PlacementTable(description.learners());
    dataAffinity = new DataAffinity(description.learners(), description.data().placement());
    stageAffinity = new StageAffinity(description);
    churn = new ChurnSchedule(description.churn(), description.learners());
    statistics = new ReportAggregator(description);
    if (description.checkpoints().isResumed()) {
      slots.resume(description.checkpoints().firstIncarnation());
      churn.resume(slots.incarnations());
    }
  }

  String id() {
    return description.id();
  }

  RunDescription description() {
    return description;
  }

  RunSecret secret() {
    return secret;
  }

  int size() {
    return description.learners();
  }

  RunPhase phase() {
    return phase;
  }

  boolean isRunning() {
    return phase == RunPhase.RUNNING;
  }

  boolean hasNotBegun() {
    return phase.compareTo(RunPhase.RUNNING) < 0;
  }

  ReportAggregator statistics() {
    return statistics;
  }

  StageAffinity stageAffinity() {
    return stageAffinity;
  }

  SparedNodes spared() {
    return spared;
  }

  PlacementTable learnerSlots() {
    return slots;
  }

  ChurnSchedule churn() {
    return churn;
  }

  Collection<RunNode> nodes() {
    return nodes.values();
  }

  /** Takes over a run whose clocks another coordinator has started. */
  void resume(RunBackup record) {
    reason = record.isEndRequested() ? record.end() : null;
    failure = record.failure();
    statistics.addGone(record.countedByGone());
    for (int node = 0; node < record.nodes().size(); node++) {
      statistics.expect(record.nodes().get(node), record.counted().get(node));
    }
    phase = RunPhase.RUNNING;
    slots.resume(record);
    spared.resume(record);
    statistics.annealQuorum().resume(record.anneal());
    churn.resume(record.incarnations());
  }

  /** Returns a backup for a successor. */
  RunBackup record(long elapsedNs) {
    List<RunNode> all = List.copyOf(nodes.values());
    return new RunBackup(
        hasNotBegun() ? -1 : elapsedNs,
        secret,
        follower,
        isEndRequested(),
        phase == RunPhase.ENDING,
        isEndRequested() ? reason : RunEnd.STOPPED,
        failure,
        churn.incarnations(),
        slots.lives(),
        slots.updates(),
        slots.accuracies(),
        slots.scoredSeconds(),
        all.stream().map(node -> NodeAddress.text(node.address())).toList(),
        slots.indicesIn(all),
        all.stream().map(RunNode::name).toList(),
        all.stream().map(node -> statistics.counted(node.name())).toList(),
        statistics.countedByGone(),
        membershipLog.list(),
        spared.addresses(),
        statistics.annealQuorum().decided());
  }

  MembershipLog membershipLog() {
    return membershipLog;
  }

  /** Returns the node for a stage or for a learner with local data; empty while it has none. */
  Optional<RunNode> requiredHome(int learner) {
    return description.isStaged()
        ? stageAffinity.home(learner)
        : dataAffinity.home(learner, nodes.values());
  }

  /** Adds a node; empty if it already takes part or the run is ending. */
  Optional<RunNode> add(ActorRef<ReporterMessage> reporter, Address address) {
    if (phase == RunPhase.ENDING || nodes.containsKey(reporter)) {
      return Optional.empty();
    }
    RunNode node = new RunNode(reporter, address);
    nodes.put(reporter, node);
    return Optional.of(node);
  }

  /** Returns the run's nodes that are not among {@code all}. */
  List<RunNode> nodesBeside(Set<ActorRef<ReporterMessage>> all) {
    return nodes.values().stream().filter(node -> !all.contains(node.reporter())).toList();
  }

  /** Returns the node of {@code reporter}; empty if it does not take part. */
  Optional<RunNode> node(ActorRef<ReporterMessage> reporter) {
    return Optional.ofNullable(nodes.get(reporter));
  }

  Optional<RunNode> node(String name) {
    return nodes.values().stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /**
   * Records a node's local sample count.
   *
   * @return whether this completes the assignment of learners to nodes, which the description then
   *     contains
   * @throws IllegalArgumentException with a one-line message if the learners cannot be divided
   *     among the nodes
   */
  boolean hold(RunNode node, int localSamples) {
    Optional<DataPlacement> known = dataAffinity.hear(node, localSamples, nodes.values());
    known.ifPresent(placement -> description = description.withPlacement(placement));
    return known.isPresent();
  }

  /** Returns whether learners are pinned to the nodes that hold their data. */
  boolean isPinned() {
    return dataAffinity.isLocal();
  }

  /** Returns the learners that have no slot but could have one. */
  IntStream missing() {
    return slots.missing().filter(learner -> !dataAffinity.isAbsent(learner, nodes.values()));
  }

  /**
   * Removes a departed node and releases the slots of its learners.
   *
   * @return the learners that it hosted, and those pinned to it
   */
  BitSet remove(RunNode gone, double nowSeconds) {
    nodes.remove(gone.reporter());
    stageAffinity.remove(gone);
    BitSet displaced = slots.on(gone);
    noteLoss(displaced.stream(), false, nowSeconds);
    displaced.or(dataAffinity.of(gone));
    displaced.stream().forEach(learner -> release(learner, nowSeconds));
    statistics.giveUp(NodeAddress.text(gone.address()));
    statistics.forget(gone.name());
    return displaced;
  }

  /** Moves to the next phase if this one's condition is met, and returns whether it did. */
  boolean advance() {
    boolean complete =
        switch (phase) {
          case PREPARING -> allNodesAre(RunNode.State.PREPARED);
          case SEATING -> missing().findAny().isEmpty();
          // A node that is still loading joins later.
          case CONNECTING ->
              nodesThatAre(RunNode.State.PREPARED).stream()
                  .allMatch(node -> node.isAtLeast(RunNode.State.CONNECTED));
          case RUNNING, ENDING -> false;
        };
    if (complete) {
      phase = phase.next();
    }
    return complete;
  }

  /**
   * Returns from connecting to starting the learners if one has lost its slot, so that the clocks
   * start only with every learner placed.
   *
   * @return whether the phase has changed
   */
  boolean revertIfLearnerIsMissing() {
    boolean reverts = phase == RunPhase.CONNECTING && missing().findAny().isPresent();
    if (reverts) {
      phase = RunPhase.SEATING;
    }
    return reverts;
  }

  private boolean allNodesAre(RunNode.State least) {
    return !nodes.isEmpty() && nodes.values().stream().allMatch(node -> node.isAtLeast(least));
  }

  /** Records a learner's node, and returns whether it has changed. */
  boolean learnerSlot(int learner, RunNode node, double nowSeconds) {
    boolean isNew = slots.learnerSlot(learner, node);
    if (isNew && isRunning()) {
      churn.regain(learner, nowSeconds);
    }
    return isNew;
  }

  /** Records that a learner has left its slot gracefully. */
  void handOver(int learner, double nowSeconds) {
    noteLoss(IntStream.of(learner), true, nowSeconds);
    release(learner, nowSeconds);
  }

  /** Logs the loss of learners; call before their slots are released. */
  private void noteLoss(IntStream learners, boolean isHandedOver, double nowSeconds) {
    if (isRunning()) {
      learners
          .filter(this::beginsAtOnce)
          .forEach(
              each -> membershipLog.returns().onLost(slots.loss(each, isHandedOver, nowSeconds)));
    }
  }

  /** Returns whether a learner starts as soon as it has a slot, rather than by the churn plan. */
  boolean beginsAtOnce(int learner) {
    return churn.beginsAtOnce(learner);
  }

  /** Releases a learner's slot; in a running run, the learner restarts as its next incarnation. */
  void release(int learner, double nowSeconds) {
    slots.release(learner);
    if (isRunning()) {
      unheard.add(learner);
      slots.comesBack(learner, churn.lose(learner, nowSeconds));
    }
  }

  /** Returns the routes of the nodes that have prepared the run. */
  List<Route> routes() {
    return nodesThatAre(RunNode.State.PREPARED).stream().map(RunNode::route).toList();
  }

  /** Returns, per learner, the index of its node in {@link #routes}, or -1. */
  int[] nodeByLearner() {
    return slots.indicesIn(nodesThatAre(RunNode.State.PREPARED));
  }

  /** Records a node's report, and returns whether it completes a round. */
  boolean report(RunNode node, NodeReport report) {
    hear(node, report);
    return round.hear(node, nodes.values(), statistics.latestProgress().isEmpty());
  }

  /**
   * Returns whether every live learner has made its updates on its present node, by the states that
   * {@code isCurrent} accepts.
   */
  boolean haveAllFinished(Predicate<NodeState> isCurrent) {
    BitSet unfinished = (BitSet) churn.live().clone();
    for (RunNode node : nodes.values()) {
      node.latest().filter(isCurrent).stream()
          .flatMap(state -> state.learners().stream())
          .filter(held ->
              held.status() == NodeState.Status.FINISHED && node.equals(slots.home(held.learner())))
          .forEach(held -> unfinished.clear(held.learner()));
    }
    boolean awaitsLearners =
        churn.live().isEmpty() && (isPinned() || description.limits().seconds() > 0);
    return unfinished.isEmpty() && !awaitsLearners && missing().findAny().isEmpty();
  }

  /** Records why the clocks are to stop. */
  void requestEnd(RunEnd why) {
    reason = why;
  }

  /** Returns the first failure of the run's code; empty without one. */
  String failure() {
    return failure;
  }

  void noteFailure(String cause) {
    failure = failure.isEmpty() ? cause : failure;
  }

  boolean isEndRequested() {
    return reason != null;
  }

  void end() {
    phase = RunPhase.ENDING;
  }

  RunEnd reason() {
    return reason;
  }

  void addEnd(RunNode node, CoordinatorMessage.NodeEnded end) {
    if (!node.isAtLeast(RunNode.State.ENDED)) {
      node.reach(RunNode.State.ENDED);
      ends.add(end);
      noteFailure(end.failure());
      hear(node, end.report());
    }
  }

  /** Aggregates the reports, with rates since the previous call. */
  RunProgress progress() {
    IntPredicate comesBack =
        learner -> beginsAtOnce(learner) && !dataAffinity.isAbsent(learner, nodes.values());
    return measure(unheard.leastUpdates(slots.updates(), comesBack));
  }

  /** Aggregates the reports, and extends the window if all learners are past the burn-in. */
  private RunProgress measure(long leastUnheard) {
    RunProgress progress = statistics.progress(leastUnheard);
    if (progress.burnInOver() && progress.running() == churn.live().cardinality()) {
      window.extendTo(progress.counts());
      window.sample(progress.achieved());
    }
    return progress;
  }

  private void hear(RunNode node, NodeReport report) {
    statistics.hearFrom(NodeAddress.text(node.address()));
    statistics.add(report);
    membershipLog.outages().hear(report.outages());
    for (String change : membershipLog.links().hear(report.node(), report.links())) {
      tell(new RunEvent.LinkChanged(change, report.elapsedSeconds()));
    }
    BitSet present = slots.on(node);
    present.and(churn.live());
    unheard.hear(present, report.learners());
  }

  /** Returns whether every remaining node that has trained has sent its final scores. */
  boolean isOver() {
    List<RunNode> begun = nodesThatAre(RunNode.State.RUNNING);
    return phase == RunPhase.ENDING
        && begun.stream().allMatch(node -> node.isAtLeast(RunNode.State.ENDED));
  }

  private List<RunNode> nodesThatAre(RunNode.State least) {
    return nodes.values().stream().filter(node -> node.isAtLeast(least)).toList();
  }

  RunResult result(String stoppedBy) {
    ends.addScoresTo(statistics);
    RunProgress last = measure(Long.MAX_VALUE);
    // A leaving node without learners exits before the submitter could read from it.
    List<RunNode> readable =
        nodesThatAre(RunNode.State.PREPARED).stream()
            .filter(node -> !node.isLeaving() || !slots.on(node).isEmpty())
            .toList();
    return new RunResult(
        id(),
        failure.isEmpty() || reason == RunEnd.STOPPED ? reason : RunEnd.ERROR,
        ends.seconds(),
        last,
        window.measured(),
        last.consensusRms(),
        ends.validation(),
        ends.test(),
        readable.stream().map(RunNode::reporter).toList(),
        slots.indicesIn(readable),
        membershipLog.list(),
        reason == RunEnd.STOPPED ? stoppedBy : "",
        failure);
  }

  ActorRef<RunEvent> follower() {
    return follower;
  }

  /** Replaces the client, and notifies both. */
  void passTo(ActorRef<RunEvent> next) {
    follower.tell(new RunEvent.Superseded(id()));
    follower = next;
    follower.tell(new RunEvent.Following(id()));
  }

  /** Delivers at most once; events for a client that has exited are lost. */
  void tell(RunEvent event) {
    parts.tell(follower, event, description.learners());
  }

  void nameClients(List<String> byLearner) {
    clients = byLearner;
  }

  /** Returns each learner's client; empty if the data have none. */
  List<String> clients() {
    return clients;
  }
}
