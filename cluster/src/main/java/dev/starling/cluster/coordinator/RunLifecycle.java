package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.actor.LearnerEvent;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeName;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.TransportBudget;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.data.DataException;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.measure.ScoredModels;
import dev.starling.summary.RunEnd;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state machine of one run: prepares every node, starts the learners and then the clocks,
 * publishes membership changes, detects the end, and collects the result. {@link RunState} holds
 * the state; this class performs the transitions. Used only by the coordinator's thread.
 */
final class RunLifecycle {
  /** One on the validation set and one on the test set. */
  private static final double SCORES_PER_LEARNER = 2;

  private final CoordinatorContext coordinator;
  private final RunState run;
  private final MembershipLog membershipLog;
  private final RunClock clock;
  private final BackupSender records;
  private final RunTimers timers;
  private final RunDepartures departures;
  private final LearnerStarter learnerStarter;

  /** The number of final evaluations completed so far, by node. */
  private final Map<String, Integer> scores = new HashMap<>();

  private boolean isOver;

  private RunLifecycle(CoordinatorContext coordinator, RunState run, MembershipLog membershipLog) {
    this.coordinator = coordinator;
    this.run = run;
    this.membershipLog = membershipLog;
    clock = new RunClock(coordinator.clock());
    records = new BackupSender(run, coordinator.clock());
    timers = new RunTimers(coordinator.timers(), run, clock);
    departures = new RunDepartures(run, membershipLog, clock);
    learnerStarter = new LearnerStarter(coordinator, run, membershipLog, clock, timers);
  }

  /** Begins a newly submitted run; add its nodes with {@link #welcome}. */
  static RunLifecycle begin(
      CoordinatorContext coordinator, RunState run, MembershipLog membershipLog) {
    RunLifecycle lifecycle = new RunLifecycle(coordinator, run, membershipLog);
    lifecycle.timers.limit(RunPhase.PREPARING);
    return lifecycle;
  }

  /** Takes over a run from a previous coordinator, on the reachable nodes. */
  static RunLifecycle goOn(
      CoordinatorContext coordinator,
      RunBackup record,
      MembershipLog membershipLog,
      Set<ActorRef<ReporterMessage>> reachable,
      Set<ActorRef<ReporterMessage>> all) {
    RunState run =
        new RunState(
            record.run(), record.secret(), record.submitter(), membershipLog, coordinator.parts());
    run.resume(record);
    coordinator.learners().sparing(run.description()).goOnSparing(record.spared());
    coordinator.log().warn("run {}: taking over from the previous coordinator", run.id());
    RunLifecycle lifecycle = new RunLifecycle(coordinator, run, membershipLog);
    lifecycle.departures.takeOver(record);
    lifecycle.learnerStarter.retain(all);
    reachable.forEach(lifecycle::welcome);
    if (record.ending()) {
      // Only after adding the nodes, because an ending run admits none.
      run.end(record.end());
      run.settle(record);
      lifecycle.timers.limit(RunPhase.ENDING);
    }
    return lifecycle;
  }

  RunState run() {
    return run;
  }

  /** Returns whether the result or the failure has been sent. */
  boolean isOver() {
    return isOver;
  }

  /** Invites a reachable node to the run, unless it already takes part. */
  void welcome(ActorRef<ReporterMessage> reporter) {
    String address = NodeAddress.text(coordinator.addresses().of(reporter));
    if ((run.isPinned() || run.description().isStaged())
        && coordinator.membership().isLeaving(address)) {
      return;
    }
    run.add(reporter, coordinator.addresses().of(reporter))
        .ifPresent(
            node -> {
              coordinator
                  .log()
                  .info("run {}: node {} takes part", run.id(), coordinator.whois(node));
              node.arrives(coordinator.membership().nameOf(address), clock.nowSeconds());

              node.tell(preparation());
            });
  }

  private ReporterMessage.Prepare preparation() {
    return new ReporterMessage.Prepare(run.description(), run.secret(), coordinator.self());
  }

  /** Removes the nodes that are not among {@code all}, the remaining members. */
  void retain(Set<ActorRef<ReporterMessage>> all) {
    learnerStarter.retain(all);
    run.nodesBeside(all).forEach(this::removeNode);
    goOn();
  }

  private void removeNode(RunNode node) {
    double nowSeconds = clock.nowSeconds();
    BitSet displaced = run.remove(node, nowSeconds);
    Membership.Absence absence =
        node.dated(coordinator.membership().absenceOf(NodeAddress.text(node.address())));
    coordinator.logDeparture(run.id(), node, absence, displaced.cardinality());
    if (!run.hasNotBegun()) {
      departures.onGone(node, absence, nowSeconds, displaced);
      records.send();
    }
    if (run.isRunning()) {
      publish();
    }
    if (run.phase() != RunPhase.ENDING) {
      learnerStarter.startMissing();
    }
    if (run.nodes().isEmpty()) {
      fail("no node is left");
    } else if (run.isPinned() && run.hasNotBegun()) {
      failForPinned(node.name());
    }
  }

  private void failForPinned(String node) {
    fail("node " + node + ", which holds local data, left before training started");
  }

  /** Records a node's sample count; once all are known, tells each node its learners. */
  void onNodeHolds(CoordinatorMessage.NodeHolds holds) {
    try {
      if (run.hold(holds)) {
        run.tellNodes(preparation());
      }
    } catch (IllegalArgumentException unfit) {
      fail(unfit.getMessage(), unfit instanceof DataException);
    }
  }

  /** Restarts the timeout of the phase, so that a live node may read for as long as it needs. */
  void onNodeLoading(CoordinatorMessage.NodeLoading loading) {
    if (run.hasNotBegun()) {
      timers.limit(run.phase());
    }
    run.tell(new RunEvent.Loading(loading.node(), loading.share()));
  }

  void onNodePrepared(CoordinatorMessage.NodePrepared prepared) {
    run.node(prepared.reporter())
        .ifPresent(
            node -> {
              if (dismissIfOverBudget(node, prepared)) {
                return;
              }
              node.prepared(prepared.route());
              run.stageAffinity().hear(node, prepared);
              run.spared().hear(node, prepared, run.description());
              run.statistics().welcome(node.name());
              node.heard(coordinator.clock().nanoTime());
              if (run.phase() == RunPhase.ENDING) {
                adoptClock(node, prepared.elapsedNs());
                node.tell(new ReporterMessage.Stop(run.id()));
              } else if (run.isRunning()) {
                adoptClock(node, prepared.elapsedNs());
                publish();
                learnerStarter.startMissing();
              }
              goOn();
            });
  }

  /**
   * Dismisses a node that joins in mid-run if its streams would not fit in the shared memory of
   * some node. Publishing its route would make the running nodes fail, and the run with them.
   *
   * @return true if the node was dismissed
   */
  private boolean dismissIfOverBudget(RunNode node, CoordinatorMessage.NodePrepared prepared) {
    // After a coordinator failover, running nodes prepare again and report their elapsed time.
    boolean isJoining = prepared.elapsedNs() < 0 && !node.isAtLeast(RunNode.State.PREPARED);
    if (!run.isRunning() || !isJoining) {
      return false;
    }
    List<Route> routes = new ArrayList<>(run.routes());
    routes.add(prepared.route());
    try {
      TransportBudget.requireAtEachNode(routes);
      return false;
    } catch (DataPlaneException tooSmall) {
      dismiss(node, prepared.route().node(), tooSmall.getMessage());
      return true;
    }
  }

  /** Adopts the run time of a running node, which a coordinator lacks after a failover. */
  private void adoptClock(RunNode node, long elapsedNs) {
    if (elapsedNs >= 0) {
      node.reach(RunNode.State.RUNNING);
      clock.adopt(elapsedNs);
      departures.onTimeKnown(coordinator.membership()::absenceOf);
      timers.awaitEnd();
      timers.awaitChange();
    }
  }

  /** Advances through all phases whose conditions are met, performing their entry actions. */
  private void goOn() {
    if (!isOver && run.revertIfPlacementChanged()) {
      timers.limit(RunPhase.SEATING);
      learnerStarter.startMissing();
    }
    while (!isOver && run.advance()) {
      switch (run.phase()) {
        case SEATING -> {
          coordinator.log().info("run {}: starting its learners", run.id());
          timers.limit(RunPhase.SEATING);
          run.stageAffinity()
              .refusal(run.nodes())
              .ifPresentOrElse(this::fail, learnerStarter::begin);
        }
        case CONNECTING -> {
          coordinator.log().info("run {}: connecting", run.id());
          timers.limit(RunPhase.CONNECTING);
          run.connectNodes();
        }
        case RUNNING -> beginRunning();
        case PREPARING, ENDING ->
            throw new IllegalStateException("no transition leads to this phase");
      }
    }
    if (!isOver && run.isOver()) {
      run.tell(new RunEvent.Finished(run.result()));
      forget();
    }
  }

  private void beginRunning() {
    timers.lift();
    coordinator.log().info("run {}: clocks start", run.id());
    clock.start(run.description().checkpoints().fromSeconds());
    run.nodes().forEach(this::beginOn);
    learnerStarter.tellUnused();
    tellBegun();
    records.send();
    timers.awaitEnd();
    timers.awaitChange();
  }

  private void tellBegun() {
    run.tell(new RunEvent.Begun(run.nodes().size(), run.size()));
  }

  /** Sends the run's events to {@code follower} from now on. */
  void follow(ActorRef<RunEvent> follower) {
    run.listener().pass(run.id(), follower);
    if (!run.hasNotBegun()) {
      tellBegun();
      // A successor notifies the client named in the backup.
      records.send();
    }
  }

  private void beginOn(RunNode node) {
    node.reach(RunNode.State.RUNNING);
    node.tell(new ReporterMessage.Begin(run.id(), clock.elapsedNs()));
  }

  void onChange() {
    if (run.isRunning()) {
      run.tellNodes(run.change(clock.nowSeconds()));
      timers.awaitChange();
    }
  }

  void onStartAgain() {
    learnerStarter.startMissingAgain();
  }

  void onStarted(LearnerEvent.Started started) {
    if (learnerStarter.onStarted(started)) {
      goOn();
    }
  }

  void onResumed(CoordinatorMessage.Resumed resumed) {
    learnerStarter.onResumed(resumed);
  }

  void onLeft(LearnerEvent.Left left) {
    if (run.isPinned() && run.hasNotBegun()) {
      failForPinned(left.node());
    } else {
      learnerStarter.onLeft(left);
      goOn();
    }
  }

  void onPublish() {
    if (run.isRunning()) {
      publish();
    }
  }

  /** Sends the current placement and the live learners to every node. */
  private void publish() {
    run.tellNodes(run.placementMessage());
    run.tellNodes(run.change(clock.nowSeconds()));
    records.send();
  }

  void onNodeConnected(CoordinatorMessage.NodeConnected connected) {
    // A joining node can open its streams before it has reported its own route.
    run.node(connected.node())
        .filter(node -> node.isAtLeast(RunNode.State.PREPARED))
        .ifPresent(
            node -> {
              node.heard(coordinator.clock().nanoTime());
              boolean waits = !node.isAtLeast(RunNode.State.RUNNING);
              node.reach(RunNode.State.CONNECTED);
              if (run.isRunning() && waits) {
                if (departures.awaitsTime()) {
                  // No running node is left to report the run time.
                  adoptClock(node, clock.elapsedNs());
                }
                beginOn(node);
                // The node has ignored the changes that it received before its clocks started.
                run.churn().repeatFor(run.learnerSlots().on(node));
                run.tellNodes(run.change(clock.nowSeconds()));
                membershipLog
                    .arrivals()
                    .add(node.name(), node.arrivedSeconds(), clock.nowSeconds())
                    .map(RunEvent.Arrived::new)
                    .ifPresent(run::tell);
                coordinator.log().info("run {}: node {} begins", run.id(), coordinator.whois(node));
                learnerStarter.tellUnused();
              }
              goOn();
            });
  }

  void onScored(CoordinatorMessage.Scored scored) {
    run.statistics()
        .add(
            scored.node(), new ScoredModels(scored.scores(), scored.consensus()), scored.samples());
    run.learnerSlots().noteScores(scored.scores(), clock.nowSeconds());
  }

  void onReported(CoordinatorMessage.Reported reported) {
    reported
        .updates()
        .forEach(each -> run.learnerSlots().noteUpdates(each.learner(), each.updates()));
    NodeReport report = reported.report();
    run.node(report.node())
        .ifPresent(
            node -> {
              node.heard(coordinator.clock().nanoTime());
              if (run.report(node, report) && run.isRunning()) {
                RunProgress progress = run.progress();
                if (progress.learners() == 0) {
                  // All learners are migrating.
                  return;
                }
                run.tell(new RunEvent.Progressed(progress));
                records.sendIfDue();
                run.statistics().endReached(progress).ifPresent(this::end);
              }
            });
  }

  void onNodeFinished(CoordinatorMessage.NodeFinished finished) {
    BitSet finishedOnNode = BitSet.valueOf(finished.learners());
    run.node(finished.node())
        .filter(node -> run.finish(node, finishedOnNode))
        .ifPresent(node -> end(RunEnd.UPDATES));
  }

  /** Ends the run on request. */
  void stop() {
    if (run.isRunning()) {
      end(RunEnd.STOPPED);
    } else if (run.phase() != RunPhase.ENDING) {
      fail("stopped before training started");
    }
  }

  /** Ends the run, and shuts the cluster down after it. */
  void stopAndShutDown() {
    run.becomesLast();
    if (run.phase() == RunPhase.ENDING) {
      records.send();
    } else {
      stop();
    }
  }

  void end(RunEnd reason) {
    if (run.isRunning()) {
      coordinator.log().info("run {}: clocks stop ({})", run.id(), reason);
      run.end(reason);
      departures.onEnding();
      records.send();
      timers.limit(RunPhase.ENDING);
      run.tellNodes(new ReporterMessage.Stop(run.id()));
    }
  }

  /** Extends the timeout while evaluation makes progress, since thousands of learners take long. */
  void onScoring(CoordinatorMessage.Scoring scoring) {
    Integer before = scores.put(scoring.node(), scoring.scores());
    if (run.phase() == RunPhase.ENDING) {
      if (before == null || before < scoring.scores()) {
        timers.limit(RunPhase.ENDING);
      }
      int taken = scores.values().stream().mapToInt(Integer::intValue).sum();
      run.tell(new RunEvent.Scoring(Math.min(1, taken / (SCORES_PER_LEARNER * run.size()))));
    }
  }

  void onNodeEnded(CoordinatorMessage.NodeEnded ended) {
    run.node(ended.report().node()).ifPresent(node -> run.addEnd(node, ended));
    goOn();
  }

  void onTooSlow(TimerMessage.TooSlow slow) {
    fail("timed out " + slow.what() + missingAnswers(), false);
  }

  /**
   * Handles the failure of a node. A joining node is told to leave the cluster, because shards are
   * allocated to it for as long as it is a member, and the run continues. The run fails if it has
   * not begun or if the node was already running: the cause, such as a full driver directory, may
   * affect all nodes, and they must not be dismissed one after another.
   */
  void onNodeFailed(CoordinatorMessage.NodeFailed failed) {
    boolean takesPart =
        run.node(failed.reporter())
            .filter(node -> node.isAtLeast(RunNode.State.RUNNING))
            .isPresent();
    if (run.hasNotBegun() || takesPart || run.nodes().size() == 1) {
      fail(NodeName.before(failed.node(), failed.cause()), failed.isOfData());
      return;
    }
    run.node(failed.reporter()).ifPresent(node -> dismiss(node, failed.node(), failed.cause()));
  }

  private void dismiss(RunNode node, String name, String cause) {
    if (node.becomesUnfit()) {
      node.named(name);
      String line = "run {}: node {} failed and is told to leave: {}";
      coordinator.log().warn(line, run.id(), name, cause);
      node.tell(new ReporterMessage.Leave(false));
    }
  }

  /** Ends the run without a result; {@code cause} is one line. */
  void fail(String cause) {
    fail(cause, false);
  }

  private void fail(String cause, boolean isOfData) {
    coordinator.log().warn("run {} failed: {}", run.id(), cause);
    run.tellNodes(new ReporterMessage.Stop(run.id()));
    run.tell(
        run.phase() == RunPhase.PREPARING
            ? new RunEvent.Refused(cause, isOfData)
            : new RunEvent.Failed(cause));
    forget();
  }

  private void forget() {
    timers.cancel();
    records.clear();
    isOver = true;
  }

  /** Names the nodes or learners that have not answered, as a suffix for a timeout message. */
  private String missingAnswers() {
    return switch (run.phase()) {
      case PREPARING -> nodesBelow(RunNode.State.PREPARED);
      case SEATING -> missingLearners(run.missing().toArray());
      case CONNECTING -> nodesBelow(RunNode.State.CONNECTED);
      case RUNNING -> "";
      case ENDING -> nodesBelow(RunNode.State.ENDED);
    };
  }

  private static String missingLearners(int[] missing) {
    return missing.length == 0
        ? ""
        : ": " + missing.length + " missing, the first is learner " + missing[0];
  }

  private String nodesBelow(RunNode.State least) {
    List<String> missing =
        run.nodes().stream().filter(node -> !node.isAtLeast(least)).map(RunNode::name).toList();
    return missing.isEmpty() ? "" : ": missing " + String.join(", ", missing);
  }
}
