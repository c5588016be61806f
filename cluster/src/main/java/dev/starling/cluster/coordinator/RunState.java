package dev.starling.cluster.coordinator;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.measure.SteadyWindow;
import dev.starling.metrics.RunStatistics;
import dev.starling.run.DataPlacement;
import dev.starling.run.RunDescription;
import dev.starling.summary.RunEnd;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The state of a run as its coordinator knows it: which nodes take part, how far each is, and where
 * each learner lives. It decides nothing, and sends only what the coordinator tells it to. Used by
 * one thread.
 */
final class RunState {
  private RunDescription description;
  private final RunSecret secret;
  private final RunListener audience;
  private final MembershipLog book;
  private final MessageParts parts;
  private final BitSet liveAtFirst;
  private final Map<ActorRef<ReporterMessage>, RunNode> nodes = new LinkedHashMap<>();
  private final PlacementTable slots;
  private final DataAffinity dataAffinity;
  private final StageAffinity stageAffinity;
  private final SparedNodes spared = new SparedNodes();
  private final BitSet finished = new BitSet();
  private final ReportRound round = new ReportRound();
  private final UnheardLearners unheard = new UnheardLearners();
  private final NodeResults ends = new NodeResults();
  private final ChurnSchedule churn;
  private final RunStatistics statistics;
  private final SteadyWindow window = new SteadyWindow();

  private long records;
  private RunPhase phase = RunPhase.PREPARING;
  private RunEnd reason;
  private boolean isLast;

  /**
   * @param secret that seals the run's frames, or none
   * @param book where it is written who comes and goes
   * @param parts sends what grows with the learners
   */
  RunState(
      RunDescription description,
      RunSecret secret,
      ActorRef<RunEvent> submitter,
      MembershipLog book,
      MessageParts parts) {
    this.description = description;
    this.secret = secret;
    audience = new RunListener(submitter, parts, description.learners());
    this.book = book;
    this.parts = parts;
    liveAtFirst = description.churn().liveAtFirst(description.learners());
    slots = new PlacementTable(description.learners());
    dataAffinity = new DataAffinity(description.learners(), description.data().placement());
    stageAffinity = new StageAffinity(description);
    churn = new ChurnSchedule(description.churn(), description.learners());
    statistics = new RunStatistics(description);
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

  RunStatistics statistics() {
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
    records = record.sequence();
    statistics.addGone(record.countedByGone());
    for (int node = 0; node < record.nodes().size(); node++) {
      statistics.expect(record.nodes().get(node), record.counted().get(node));
    }
    phase = RunPhase.RUNNING;
    slots.resume(record);
    stageAffinity.resume(record);
    spared.resume(record);
    churn.resume(slots.incarnations());
  }

  /**
   * Nodes of a former coordinator's record are not there any more: what they had counted stays
   * counted, and learners that cannot live elsewhere are away.
   */
  void missAbsentOf(RunBackup record, double nowSeconds) {
    BitSet absent = absentOf(record);
    absent.stream().forEach(node -> statistics.giveUp(record.nodes().get(node)));
    record.learnersOnNoneBut(absent).forEach(unheard::add);
    if (isPinned()) {
      record.learnersOnNoneBut(absent).forEach(learner -> unseat(learner, nowSeconds));
    }
  }

  /**
   * A run that was taken over ends before its nodes have told anything of it: what {@code record}
   * has of them counts. To be called when the nodes are known, for nobody is let in any more.
   */
  void settle(RunBackup record) {
    missAbsentOf(record, 0);
    for (RunNode node : nodes.values()) {
      int index = record.nodes().indexOf(NodeAddress.text(node.address()));
      if (index >= 0) {
        node.reach(RunNode.State.RUNNING);
        record.learnersOn(index).stream().forEach(learner -> slots.learnerSlot(learner, node));
      }
    }
  }

  /** Indices of the record's nodes that take no part any more. */
  BitSet absentOf(RunBackup record) {
    Set<String> there = new HashSet<>();
    nodes.values().forEach(node -> there.add(NodeAddress.text(node.address())));
    return record.nodesBeside(there);
  }

  /** What a coordinator that follows has to know. */
  RunBackup record() {
    return BackupSender.of(this, ++records, audience.follower(), book.list());
  }

  /** A node that can take part from now on; empty when it does already. */
  Optional<RunNode> add(ActorRef<ReporterMessage> reporter, Address address) {
    if (phase == RunPhase.ENDING || nodes.containsKey(reporter)) {
      return Optional.empty();
    }
    RunNode node = new RunNode(reporter, address);
    nodes.put(reporter, node);
    return Optional.of(node);
  }

  /** Nodes that take part and are not among {@code all}. */
  List<RunNode> nodesBeside(Set<ActorRef<ReporterMessage>> all) {
    return nodes.values().stream().filter(node -> !all.contains(node.reporter())).toList();
  }

  /** The node that {@code reporter} speaks for; empty when it takes no part. */
  Optional<RunNode> node(ActorRef<ReporterMessage> reporter) {
    return Optional.ofNullable(nodes.get(reporter));
  }

  /** The node of that name. */
  Optional<RunNode> node(String name) {
    return nodes.values().stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /**
   * A node has said how many samples of its own it has.
   *
   * @return whether it is known now which learners belong to which node, and the description says
   *     so
   * @throws IllegalArgumentException with one line when the learners cannot be divided among them
   */
  boolean hold(CoordinatorMessage.NodeHolds holds) {
    Optional<DataPlacement> known =
        node(holds.reporter()).flatMap(node -> dataAffinity.hear(node, holds, nodes.values()));
    known.ifPresent(placement -> description = description.withPlacement(placement));
    return known.isPresent();
  }

  /** Whether learners are pinned to the nodes that have their data. */
  boolean isPinned() {
    return dataAffinity.isLocal();
  }

  /** Learners that have no slot and could have one. */
  IntStream missing() {
    return slots.missing().filter(learner -> !dataAffinity.isAway(learner, nodes.values()));
  }

  /** Address of the node to which a learner is pinned; empty when it may live anywhere. */
  Optional<String> addressFor(int learner) {
    Optional<RunNode> home =
        description.isStaged()
            ? stageAffinity.home(learner)
            : dataAffinity.home(learner, nodes.values());
    return home.map(node -> NodeAddress.text(node.address()));
  }

  /**
   * A node has gone, and its learners are seated nowhere.
   *
   * @return those learners, and those who can live on no other
   */
  BitSet remove(RunNode gone, double nowSeconds) {
    nodes.remove(gone.reporter());
    stageAffinity.remove(gone);
    BitSet homeless = slots.on(gone);
    noteLoss(homeless.stream(), false, nowSeconds);
    homeless.or(dataAffinity.of(gone));
    homeless.stream().forEach(learner -> unseat(learner, nowSeconds));
    statistics.giveUp(NodeAddress.text(gone.address()));
    statistics.forget(gone.name());
    return homeless;
  }

  /** Moves to the next phase when what this one waits for is there; returns whether it did. */
  boolean advance() {
    boolean complete =
        switch (phase) {
          case PREPARING -> allNodesAre(RunNode.State.PREPARED);
          case SEATING -> missing().findAny().isEmpty();
          case CONNECTING -> allNodesAre(RunNode.State.CONNECTED);
          case RUNNING, ENDING -> false;
        };
    if (complete) {
      phase = phase.next();
    }
    return complete;
  }

  private boolean allNodesAre(RunNode.State least) {
    return !nodes.isEmpty() && nodes.values().stream().allMatch(node -> node.isAtLeast(least));
  }

  /** A learner has its slot on a node; returns whether that is news. */
  boolean learnerSlot(int learner, RunNode node, double nowSeconds) {
    boolean isNew = slots.learnerSlot(learner, node);
    if (isNew && isRunning()) {
      churn.regain(learner, nowSeconds);
      finished.clear();
    }
    return isNew;
  }

  /** A learner has handed its slot over, for its shard to move or its node to leave. */
  void handOver(int learner, double nowSeconds) {
    dataAffinity.leaves(slots.home(learner));
    stageAffinity.leaves(learner);
    noteLoss(IntStream.of(learner), true, nowSeconds);
    unseat(learner, nowSeconds);
  }

  /** Of learners that still have their slots. */
  private void noteLoss(IntStream learners, boolean isHandedOver, double nowSeconds) {
    if (isRunning()) {
      learners
          .filter(this::beginsAtOnce)
          .forEach(each -> book.returns().onLost(slots.loss(each, isHandedOver, nowSeconds)));
    }
  }

  /** Whether a learner that takes a slot goes on there at once, and not when the plan has it. */
  boolean beginsAtOnce(int learner) {
    return liveAtFirst.get(learner);
  }

  /** A learner has lost its slot and lives elsewhere next, as its next incarnation. */
  void unseat(int learner, double nowSeconds) {
    slots.unseat(learner);
    if (isRunning()) {
      unheard.add(learner);
      slots.comesBack(learner, churn.lose(learner, nowSeconds));
      finished.clear();
    }
  }

  /** Returns the routes of the nodes that have prepared the run. */
  List<Route> routes() {
    return nodesThatAre(RunNode.State.PREPARED).stream().map(RunNode::route).toList();
  }

  /** Where all nodes and learners are now. */
  ReporterMessage.Connect whereabouts() {
    List<RunNode> known = nodesThatAre(RunNode.State.PREPARED);
    return new ReporterMessage.Connect(
        id(), known.stream().map(RunNode::route).toList(), slots.indicesIn(known));
  }

  /** A node has reported; returns whether the run can be looked at as a whole. */
  boolean report(RunNode node, NodeReport report) {
    hear(node, report);
    return round.hear(node, nodes.values(), statistics.latestProgress().isEmpty());
  }

  /** All that comes, goes and changes speed up to now; nodes say anew whether they are through. */
  ReporterMessage.Change change(double nowSeconds) {
    finished.clear();
    return churn.take(id(), nowSeconds);
  }

  /**
   * A node says that these have made their updates; of learners that have moved there meanwhile it
   * may not have known.
   *
   * @return whether every learner has by now
   */
  boolean finish(RunNode node, BitSet through) {
    through.and(slots.on(node));
    finished.or(through);
    return missing().findAny().isEmpty() && churn.live().stream().allMatch(finished::get);
  }

  /** All nodes end after this run. */
  void becomesLast() {
    isLast = true;
  }

  boolean isLast() {
    return isLast;
  }

  void end(RunEnd why) {
    reason = why;
    phase = RunPhase.ENDING;
  }

  RunEnd reason() {
    return reason;
  }

  void addEnd(RunNode node, CoordinatorMessage.NodeEnded end) {
    if (!node.isAtLeast(RunNode.State.ENDED)) {
      node.reach(RunNode.State.ENDED);
      ends.add(end);
      hear(node, end.report());
    }
  }

  /** How the run stands since the last call, by what was reported and heard before. */
  RunProgress progress() {
    IntPredicate comesBack =
        learner -> beginsAtOnce(learner) && !dataAffinity.isAway(learner, nodes.values());
    return measure(unheard.leastUpdates(slots.updates(), comesBack));
  }

  /** Aggregates the reports, and extends the window if all learners are past the burn-in. */
  private RunProgress measure(long leastUnheard) {
    RunProgress progress = statistics.progress(leastUnheard);
    if (progress.burnInOver() && progress.running() == churn.live().cardinality()) {
      window.extendTo(progress.counts());
      window.sample(progress.carried());
    }
    return progress;
  }

  private void hear(RunNode node, NodeReport report) {
    statistics.hearFrom(NodeAddress.text(node.address()));
    statistics.add(report);
    book.outages().hear(report.outages());
    unheard.hear(slots.on(node), report.learners());
  }

  /** Whether every node that is there and whose clocks have run has sent its scores. */
  boolean isOver() {
    List<RunNode> begun = nodesThatAre(RunNode.State.RUNNING);
    return phase == RunPhase.ENDING
        && !begun.isEmpty()
        && begun.stream().allMatch(node -> node.isAtLeast(RunNode.State.ENDED));
  }

  private List<RunNode> nodesThatAre(RunNode.State least) {
    return nodes.values().stream().filter(node -> node.isAtLeast(least)).toList();
  }

  RunResult result() {
    ends.addScoresTo(statistics);
    RunProgress last = measure(Long.MAX_VALUE);
    return new RunResult(
        id(),
        reason,
        ends.seconds(),
        last,
        window.measured(),
        last.consensusRms(),
        ends.validation(),
        ends.test(),
        nodesThatAre(RunNode.State.PREPARED).stream().map(RunNode::reporter).toList(),
        whereabouts().homes(),
        book.list());
  }

  void tellNodes(ReporterMessage message) {
    parts.tell(nodes.keySet(), message, size());
  }

  RunListener audience() {
    return audience;
  }

  void tell(RunEvent event) {
    audience.tell(event);
  }
}
