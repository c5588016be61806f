package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.aeron.ClusterLogs;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.aeron.LaneUse;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.FaultKind;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.RunResult;
import dev.starling.data.DataException;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.measure.ScoredModels;
import dev.starling.run.AnnealVote;
import dev.starling.run.BestModel;
import dev.starling.run.NodeCapacity;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.RunEnd;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The state machine of one run: prepares every node, starts the learners and then the clocks,
 * follows membership changes, detects the end, and collects the result. Each event updates the
 * {@link RunState}, and {@link #reconcile} then takes all steps that the state allows. Used only by
 * the coordinator's thread.
 */
final class RunLifecycle {
  /** One on the validation set and one on the test set. */
  private static final double SCORES_PER_LEARNER = 2;

  /** The client hears of so many learners that may take no step. */
  private static final int MAX_REFUSALS_TOLD = 12;

  private final CoordinatorContext coordinator;
  private final RunState run;
  private final RunClock clock;
  private final PhaseDeadline deadline;
  private final LearnerMoves moves;
  private final PlanPublisher plans;

  /** The number of final evaluations completed so far, by node. */
  private final Map<String, Integer> scores = new HashMap<>();

  private final Set<String> nodesThatLostState = new HashSet<>();
  private final Set<RunNode> nodesWithoutCode = new HashSet<>();
  private final Set<Integer> refusedLearners = new HashSet<>();

  /** The run time for which a timer is pending; NaN without one. */
  private double awaitedSeconds = Double.NaN;

  /** The user who has stopped the run; empty unless that user is not the owner. */
  private String stoppedBy = "";

  /** Whether the run has failed only for lack of nodes. */
  private boolean isDeserted;

  /** Null until the run is over. */
  private RunEvent finalEvent;

  RunLifecycle(CoordinatorContext coordinator, SyncSender syncs, RunState run) {
    this.coordinator = coordinator;
    this.run = run;
    clock = new RunClock(coordinator.clock());
    deadline = new PhaseDeadline(run, coordinator.clock());
    moves = new LearnerMoves(run, clock, this::onChanged);
    plans = new PlanPublisher(run, clock, syncs, moves);
  }

  /**
   * Continues the run of a previous coordinator. A run whose clocks have not started is placed
   * anew.
   */
  void takeOver(
      String stopper,
      RunBackup backup,
      List<NodeState> states,
      Set<ActorRef<ReporterMessage>> reachable,
      Set<ActorRef<ReporterMessage>> all) {
    stoppedBy = stopper;
    run.tell(new RunEvent.Contact(coordinator.self()));
    if (backup.elapsedNs() >= 0) {
      run.resume(backup);
      clock.adopt(backup.elapsedNs());
      states.forEach(state -> clock.adopt(state.elapsedNs()));
      run.churn().advance(clock.nowSeconds());
      all.forEach(this::welcome);
      for (NodeState state : states) {
        RunNode node = run.node(state.reporter()).orElseThrow();
        node.accept(state);
        noteProgress(node, state);
      }
      Takeover takeover = new Takeover(run, backup, clock);
      takeover.findLearners(moves);
      takeover.logDepartures(coordinator.membership()::absenceOf);
      if (backup.ending()) {
        run.end();
      }
    } else if (run.isPinned()) {
      List<String> present =
          all.stream().map(coordinator.addresses()::of).map(NodeAddress::text).toList();
      backup.nodes().stream()
          .filter(address -> !present.contains(address))
          .findFirst()
          .ifPresent(gone -> failForPinned(backup.names().get(backup.nodes().indexOf(gone))));
    }
    onNodes(reachable, all);
  }

  RunState run() {
    return run;
  }

  /** Returns the result or the failure; empty while the run is in progress. */
  Optional<RunEvent> finalEvent() {
    return Optional.ofNullable(finalEvent);
  }

  /**
   * Returns whether the run has no model left, and would fail or go on with untrained ones.
   * Learners may still find checkpoints in {@code checkpoint.dir}, or with their local data.
   */
  boolean hasLostAllModels() {
    if (finalEvent != null) {
      return isDeserted;
    }
    return run.isRunning()
        && !run.isPinned()
        && !run.description().checkpoints().isOn()
        && IntStream.range(0, run.size()).allMatch(this::lacksModel);
  }

  private boolean lacksModel(int learner) {
    return run.membershipLog()
            .returns()
            .lossOf(learner)
            .filter(loss -> !loss.isHandedOver() || run.learnerSlots().home(learner) == null)
            .isPresent()
        && !moves.isModelUnderWay();
  }

  /** Ends the run with an event that the nodes do not store. */
  void abandon() {
    finalEvent = new RunEvent.Unknown(run.id());
  }

  /**
   * Invites the reachable nodes, and removes those that are not among {@code all}, the remaining
   * members.
   */
  void onNodes(Set<ActorRef<ReporterMessage>> reachable, Set<ActorRef<ReporterMessage>> all) {
    reachable.forEach(this::welcome);
    run.nodesBeside(all).forEach(this::removeNode);
    run.nodes().forEach(node -> node.setReachable(reachable.contains(node.reporter())));
    reconcile();
  }

  private void welcome(ActorRef<ReporterMessage> reporter) {
    String address = NodeAddress.text(coordinator.addresses().of(reporter));
    if (run.hasNotBegun() && coordinator.membership().isLeaving(address)) {
      return;
    }
    run.add(reporter, coordinator.addresses().of(reporter))
        .ifPresent(node -> {
          coordinator.log().info("run {}: node {} takes part", run.id(), coordinator.whois(node));
          node.arrives(coordinator.membership().nameOf(address), clock.nowSeconds());
          onChanged();
        });
  }

  private void removeNode(RunNode node) {
    double nowSeconds = clock.nowSeconds();
    BitSet displaced = run.remove(node, nowSeconds);
    Membership.Absence absence =
        node.dated(coordinator.membership().absenceOf(NodeAddress.text(node.address())));
    coordinator.logDeparture(run.id(), node, absence, displaced.cardinality());
    if (!run.hasNotBegun()) {
      run.membershipLog()
          .addDeparture(node.name(), absence, clock::secondsAt, nowSeconds, displaced)
          .map(RunEvent.Departed::new)
          .ifPresent(run::tell);
    }
    onChanged();
    if (run.nodes().isEmpty()) {
      failDeserted("no node is left");
    } else if (run.isPinned() && run.hasNotBegun()) {
      failForPinned(node.name());
    }
  }

  private void failForPinned(String node) {
    fail(
        "node " + node + ", which holds local data, left before training started", FaultKind.OTHER);
  }

  /** Handles a message of a node, unless it concerns another run. */
  void receive(CoordinatorMessage message) {
    String id = run.id();
    if (message instanceof NodeState state && plans.isAnswer(state)) {
      run.node(state.reporter())
          .filter(node -> node.accept(state))
          .ifPresent(node -> onState(node, state));
    } else if (message instanceof CoordinatorMessage.Reported reported
        && takesPart(reported.report().runId(), reported.report().node())) {
      onReported(reported);
    } else if (message instanceof CoordinatorMessage.Scored scored
        && takesPart(scored.runId(), scored.node())) {
      onScored(scored);
    } else if (message instanceof CoordinatorMessage.Voted voted
        && takesPart(voted.runId(), voted.node())) {
      onVoted(voted.vote());
    } else if (message instanceof CoordinatorMessage.Resumed resumed
        && id.equals(resumed.runId())) {
      onResumed(resumed);
    } else if (message instanceof CoordinatorMessage.StepsRefused refused
        && id.equals(refused.runId())) {
      onStepsRefused(refused);
    } else if (message instanceof CoordinatorMessage.Blocked blocked
        && id.equals(blocked.runId())) {
      onBlocked(blocked);
    } else if (message instanceof CoordinatorMessage.Notice notice && id.equals(notice.runId())) {
      notice(notice.text());
    } else if (message instanceof CoordinatorMessage.NodeLoading loading
        && id.equals(loading.runId())) {
      onLoading(loading);
    } else if (message instanceof CoordinatorMessage.ClientsNamed named
        && id.equals(named.runId())) {
      run.nameClients(named.clients());
    } else if (message instanceof CoordinatorMessage.Scoring scoring
        && id.equals(scoring.runId())) {
      onScoring(scoring);
    } else if (message instanceof CoordinatorMessage.NodeEnded ended
        && id.equals(ended.report().runId())
        && run.phase() == RunPhase.ENDING) {
      run.node(ended.report().node())
          .filter(node -> node.isAtLeast(RunNode.State.RUNNING))
          .ifPresent(node -> run.addEnd(node, ended));
      reconcile();
    }
  }

  /**
   * A removed node that wakes from a pause still reports on learners that have restarted elsewhere.
   */
  private boolean takesPart(String runId, String node) {
    return run.id().equals(runId) && run.node(node).isPresent();
  }

  /** Repeats the plans and the coordinator's address, and checks the deadline of the phase. */
  void tick() {
    run.tell(new RunEvent.Contact(coordinator.self()));
    if (!run.isRunning() && deadline.hasPassed()) {
      fail(deadline.describe(), FaultKind.OTHER);
    }
    reconcile();
    publish();
  }

  private void onChanged() {
    if (plans.invalidate()) {
      coordinator.timers().afterBurst(run.size(), this::publish);
    }
  }

  void publish() {
    if (finalEvent == null) {
      plans.publish();
    }
  }

  private void onState(RunNode node, NodeState state) {
    noteProgress(node, state);
    state.failure().forEach(failure -> onFailure(node, failure));
    if (run.phase() != RunPhase.ENDING) {
      moves.hear(node, state.learners());
    } else if (state.hasEnded()) {
      plans.askForResult(node);
    }
    if (node.state() == RunNode.State.PREPARED && state.isConnected()) {
      if (run.isRunning() && !node.isLeaving()) {
        beginOnJoiner(node);
      } else if (run.phase() == RunPhase.CONNECTING && plans.isCurrent(state)) {
        node.reach(RunNode.State.CONNECTED);
      }
    }
    reconcile();
  }

  private void noteProgress(RunNode node, NodeState state) {
    node.named(state.node());
    node.heard(coordinator.clock().nanoTime());
    if (state.localSamples() >= 0) {
      noteLocalSamples(node, state.localSamples());
    }
    if (!node.isAtLeast(RunNode.State.PREPARED) && !node.isUnfit()) {
      state.prepared().forEach(prepared -> onPrepared(node, prepared, state.elapsedNs() < 0));
    }
    if (state.elapsedNs() >= 0 && !run.hasNotBegun()) {
      node.reach(RunNode.State.RUNNING);
      clock.adopt(state.elapsedNs());
    }
    if (state.isLeaving() || coordinator.membership().isLeaving(NodeAddress.text(node.address()))) {
      onLeaving(node);
    }
  }

  private void noteLocalSamples(RunNode node, int samples) {
    try {
      if (run.hold(node, samples)) {
        onChanged();
      }
    } catch (IllegalArgumentException unfit) {
      fail(unfit.getMessage(), unfit instanceof DataException ? FaultKind.DATA : FaultKind.OTHER);
    }
  }

  private void onPrepared(RunNode node, NodeState.Prepared prepared, boolean isJoining) {
    if (run.isRunning() && isJoining) {
      // Streams that do not fit in shared memory would make the running nodes fail.
      List<Route> routes = new ArrayList<>(run.routes());
      routes.add(prepared.route());
      try {
        ClusterLogs.requireAtEachNode(routes);
      } catch (DataPlaneException tooSmall) {
        dismiss(node, tooSmall.getMessage());
        return;
      }
    }
    node.prepared(prepared.route());
    run.stageAffinity().hear(node, prepared);
    run.spared().hear(node, prepared);
    if (isJoining) {
      tellOmittedLanes(prepared.route());
    }
    run.statistics().welcome(node.name());
    onChanged();
  }

  private void tellOmittedLanes(Route route) {
    LaneUse use = route.use();
    if (use.omitted() > 0) {
      String line =
          "node %s uses %d of %d lanes in this run: more need a larger /dev/shm or --aeron-directory"
              .formatted(route.node(), use.lanes(), use.lanes() + use.omitted());
      notice(line);
    }
  }

  private void onLeaving(RunNode node) {
    run.stageAffinity().remove(node);
    if (!node.isLeaving()) {
      node.markLeaving();
      onChanged();
    }
    if (run.isPinned() && run.hasNotBegun()) {
      failForPinned(node.name());
    }
  }

  /**
   * Dismisses a failed node that has no learners, and the run continues. The run fails if it has
   * not begun or if the node has learners: the cause, such as a full driver directory, may affect
   * all nodes, and they must not be dismissed one after another. The run's own code never costs a
   * node its membership, and ends a run that has begun with its models.
   */
  private void onFailure(RunNode node, NodeState.Failure failure) {
    if (failure.isOfCode() && !run.hasNotBegun() && node.isAtLeast(RunNode.State.PREPARED)) {
      endForCode(failure.cause());
    } else if (run.hasNotBegun()
        || !run.learnerSlots().on(node).isEmpty()
        || run.nodes().stream()
            .allMatch(other ->
                other.equals(node) || other.isLeaving() || nodesWithoutCode.contains(other))) {
      fail(failure.cause(), failure.kind());
    } else if (failure.isOfCode()) {
      if (nodesWithoutCode.add(node)) {
        notice("the run goes on without " + failure.cause());
      }
    } else {
      dismiss(node, failure.cause());
    }
  }

  private void endForCode(String cause) {
    if (run.failure().isEmpty()) {
      run.noteFailure(cause);
      // The result has the whole traceback, but may have to wait for a slow batch elsewhere.
      List<String> lines = cause.lines().toList();
      notice(
          "the run ends: "
              + lines.getFirst().replace("Traceback (most recent call last):", "")
              + (lines.size() > 1 ? lines.getLast() : ""));
      requestEnd(RunEnd.ERROR);
      onChanged();
    }
  }

  /** Restarts the deadline, because the node itself ends a call that may not go on. */
  private void onBlocked(CoordinatorMessage.Blocked blocked) {
    run.node(blocked.node())
        .ifPresent(node -> node.onBlocked(blocked, coordinator.clock().nanoTime()));
    if (!run.isRunning()) {
      deadline.restart();
    }
    run.tell(new RunEvent.Delayed(blocked.node()));
  }

  private void dismiss(RunNode node, String cause) {
    if (node.becomesUnfit()) {
      coordinator
          .log()
          .warn("run {}: node {} failed and is told to leave: {}", run.id(), node.name(), cause);
      run.stageAffinity().remove(node);
      onChanged();
    }
  }

  private void beginOnJoiner(RunNode node) {
    node.reach(RunNode.State.RUNNING);
    run.membershipLog()
        .arrivals()
        .add(node.name(), node.arrivedSeconds(), clock.nowSeconds())
        .map(RunEvent.Arrived::new)
        .ifPresent(run::tell);
    coordinator.log().info("run {}: node {} begins", run.id(), coordinator.whois(node));
    tellUnused();
    onChanged();
  }

  /** Takes every step that the state and the time allow. Idempotent. */
  private void reconcile() {
    if (finalEvent != null) {
      return;
    }
    moves.plan();
    if (run.revertIfLearnerIsMissing()) {
      deadline.restart();
    }
    while (finalEvent == null && run.advance()) {
      enterPhase();
    }
    if (run.isRunning()) {
      followClock();
      if (run.haveAllFinished(plans::isCurrent)) {
        requestEnd(RunEnd.UPDATES);
      }
      if (run.isEndRequested() && (!moves.isModelUnderWay() || deadline.hasPassed())) {
        run.end();
        enterPhase();
      }
    }
    if (run.isOver()) {
      finish();
    }
  }

  private void enterPhase() {
    deadline.restart();
    onChanged();
    switch (run.phase()) {
      case SEATING -> {
        coordinator.log().info("run {}: starting its learners", run.id());
        run.stageAffinity()
            .refusal(run.nodes())
            .ifPresentOrElse(refusal -> fail(refusal.cause(), refusal.kind()), this::placeLearners);
      }
      case CONNECTING -> coordinator.log().info("run {}: connecting", run.id());
      case RUNNING -> {
        coordinator.log().info("run {}: clocks start", run.id());
        clock.start(run.description().checkpoints().fromSeconds());
        run.nodes().stream()
            .filter(node -> node.isAtLeast(RunNode.State.PREPARED))
            .forEach(node -> node.reach(RunNode.State.RUNNING));
        run.nodes().forEach(node -> node.arrives(node.name(), clock.nowSeconds()));
        tellUnused();
        tellBegun();
        publish();
      }
      case ENDING -> {
        coordinator.log().info("run {}: clocks stop ({})", run.id(), run.reason());
        moves.plan();
        publish();
      }
      case PREPARING -> throw new IllegalStateException("no transition leads to this phase");
    }
  }

  private void placeLearners() {
    if (!run.isPinned() && !run.description().isStaged()) {
      run.spared().choose(run.nodes(), run.description()).forEach(this::notice);
    }
    moves.plan();
  }

  /**
   * Tells the user if the run has too few learners for its nodes, or for the lanes that it may use.
   */
  private void tellUnused() {
    int nodes = run.routes().size() - run.spared().addresses().size();
    int lanes = run.routes().stream().mapToInt(route -> route.use().lanes()).sum();
    List<String> used = new ArrayList<>();
    if (run.size() < nodes) {
      used.add(run.size() + " of " + nodes + " nodes");
    }
    if (run.size() < lanes && NodeCapacity.isSpread(run.description())) {
      used.add(run.size() + " of " + lanes + " cores");
    }
    if (!used.isEmpty()) {
      notice("the run has learners for only " + String.join(" and ", used) + " (--learners)");
    }
  }

  /**
   * Applies the churn events and the time limit that are due, and sets a timer if the next one is
   * near.
   */
  private void followClock() {
    double limit = run.description().limits().seconds();
    if (limit > 0 && clock.nowSeconds() >= limit) {
      requestEnd(RunEnd.SECONDS);
    }
    if (run.isEndRequested()) {
      return;
    }
    if (run.churn().advance(clock.nowSeconds())) {
      onChanged();
    }
    double dueSeconds =
        Math.min(run.churn().nextSeconds(), limit > 0 ? limit : Double.POSITIVE_INFINITY);
    if (dueSeconds != awaitedSeconds
        && dueSeconds - clock.nowSeconds() < 2 * CoordinatorProtocol.TICK.toSeconds()) {
      awaitedSeconds = dueSeconds;
      coordinator
          .timers()
          .after(
              clock.until(dueSeconds),
              () -> {
                awaitedSeconds = awaitedSeconds == dueSeconds ? Double.NaN : awaitedSeconds;
                reconcile();
              });
    }
  }

  private void tellBegun() {
    run.tell(new RunEvent.Begun(run.nodes().size(), run.size()));
  }

  /** Sends the run's events to {@code follower} from now on. */
  void follow(ActorRef<RunEvent> follower) {
    run.passTo(follower);
    if (!run.hasNotBegun()) {
      tellBegun();
    }
    publish();
  }

  /** Restarts the deadline, so that a live node may read for as long as it needs. */
  private void onLoading(CoordinatorMessage.NodeLoading loading) {
    if (run.hasNotBegun()) {
      deadline.restart();
    }
    run.tell(new RunEvent.Loading(loading.node(), loading.share(), loading.isReceiving()));
  }

  /** Records the recovery of lost or migrated learners. */
  private void onResumed(CoordinatorMessage.Resumed resumed) {
    double nowSeconds = clock.nowSeconds();
    for (ResumedLearner back : resumed.learners()) {
      // The move of an older incarnation has been cancelled.
      if (back.incarnation() >= run.learnerSlots().nextIncarnation(back.learner())) {
        tellIfStateWasLost(back);
        for (NodeDeparture each : run.membershipLog().onResumed(resumed.node(), back, nowSeconds)) {
          coordinator.log().warn("run {}: {}", run.id(), each.text());
          run.tell(new RunEvent.Recovered(each));
        }
        run.learnerSlots().noteScore(back.learner(), back.updates(), back.accuracy(), nowSeconds);
      }
    }
  }

  /** The departure of a node that left gracefully does not mention its learners. */
  private void tellIfStateWasLost(ResumedLearner back) {
    if (back.origin() != ModelOrigin.CHECKPOINT) {
      run.membershipLog()
          .returns()
          .lossOf(back.learner())
          .filter(
              loss -> loss.isHandedOver() && !run.isPinned() && nodesThatLostState.add(loss.node()))
          .ifPresent(loss -> {
            String line =
                "node "
                    + loss.node()
                    + " could not hand over the state of all its learners: learner "
                    + back.learner()
                    + " restarts "
                    + (back.origin() == ModelOrigin.PUSH ? "from a peer's model" : "untrained");
            coordinator.log().warn("run {}: {}", run.id(), line);
            run.tell(new RunEvent.Placed(line, clock.nowSeconds()));
          });
    }
  }

  private void onStepsRefused(CoordinatorMessage.StepsRefused refused) {
    if (refusedLearners.add(refused.learner()) && refusedLearners.size() <= MAX_REFUSALS_TOLD) {
      String more =
          refusedLearners.size() == MAX_REFUSALS_TOLD ? "; the nodes' logs name any others" : "";
      double atSeconds = run.hasNotBegun() ? 0 : clock.nowSeconds();
      run.tell(new RunEvent.Placed(refused.text() + more, atSeconds));
    }
  }

  private void onVoted(AnnealVote vote) {
    if (run.isRunning() && run.statistics().countVote(vote, run.churn().live())) {
      coordinator
          .log()
          .info(
              "run {}: the validation loss has levelled off; the learning rate falls to 0 at a mean of {} updates per learner",
              run.id(),
              vote.anneal().untilUpdates());
      // The backup carries the decision to every node.
      publish();
    }
  }

  private void onScored(CoordinatorMessage.Scored scored) {
    run.statistics()
        .add(
            scored.node(), new ScoredModels(scored.scores(), scored.consensus()), scored.samples());
    run.learnerSlots().noteScores(scored.scores(), clock.nowSeconds());
  }

  private void onReported(CoordinatorMessage.Reported reported) {
    reported
        .updates()
        .forEach(each -> run.learnerSlots().noteUpdates(each.learner(), each.updates()));
    NodeReport report = reported.report();
    run.node(report.node())
        .ifPresent(node -> {
          node.heard(coordinator.clock().nanoTime());
          if (run.report(node, report) && run.isRunning()) {
            RunProgress progress = run.progress();
            if (progress.learners() == 0) {
              // All learners are migrating.
              return;
            }
            run.tell(new RunEvent.Progressed(progress));
            coordinator
                .parts()
                .tell(
                    run.nodes().stream().map(RunNode::reporter).toList(),
                    new ReporterMessage.CurvePoint(RunPart.of(run.description()), progress),
                    run.size());
            run.statistics().endReached(progress).ifPresent(this::end);
          }
        });
  }

  /** Returns the cause of a run's end before training; {@code by} is empty for its owner. */
  static String stoppedEarly(String by) {
    return "stopped" + (by.isEmpty() ? "" : " by " + by) + " before training started";
  }

  /** Logs a line, and tells it to the client. */
  void notice(String line) {
    coordinator.log().info("run {}: {}", run.id(), line);
    run.tell(new RunEvent.Placed(line, run.hasNotBegun() ? 0 : clock.nowSeconds()));
  }

  /** Ends the run on request; {@code by} is empty for its owner. */
  void stop(String by) {
    stoppedBy = by;
    if (run.hasNotBegun()) {
      fail(stoppedEarly(by), FaultKind.OTHER);
    } else {
      end(RunEnd.STOPPED);
      publish();
    }
  }

  private void end(RunEnd reason) {
    requestEnd(reason);
    reconcile();
  }

  private void requestEnd(RunEnd reason) {
    if (!run.isEndRequested()) {
      run.requestEnd(reason);
      deadline.restart();
    }
  }

  /** Extends the timeout while evaluation makes progress, since thousands of learners take long. */
  private void onScoring(CoordinatorMessage.Scoring scoring) {
    Integer before = scores.put(scoring.node(), scoring.scores());
    if (run.phase() == RunPhase.ENDING) {
      if (before == null || before < scoring.scores()) {
        deadline.restart();
      }
      int taken = scores.values().stream().mapToInt(Integer::intValue).sum();
      boolean restores = BestModel.isKeptIn(run.description()) || run.reason() == RunEnd.ACCURACY;
      double perLearner = SCORES_PER_LEARNER + (restores ? 1 : 0);
      run.tell(new RunEvent.Scoring(Math.min(1, taken / (perLearner * run.size()))));
    }
  }

  private void finish() {
    if (run.learnerSlots().missing().count() < run.size()) {
      RunResult result = run.result(stoppedBy);
      if (result.end() == RunEnd.ERROR
          && result.test().stream().allMatch(score -> score.updates() == 0)) {
        // There is nothing to keep.
        fail(result.failure(), FaultKind.OTHER);
      } else {
        finalEvent = new RunEvent.Finished(result);
      }
    } else {
      failDeserted("every node that had a learner has gone");
    }
  }

  private void failDeserted(String cause) {
    isDeserted |= finalEvent == null;
    fail(cause, FaultKind.OTHER);
  }

  /** Ends the run without a result; {@code cause} is one line. */
  private void fail(String latest, FaultKind kind) {
    if (finalEvent == null) {
      String cause =
          run.failure().isEmpty() || run.failure().equals(latest)
              ? latest
              : latest + ", after " + run.failure();
      coordinator.log().warn("run {} failed: {}", run.id(), cause);
      finalEvent =
          run.phase() == RunPhase.PREPARING
              ? new RunEvent.Refused(cause, kind)
              : new RunEvent.Failed(cause, kind);
    }
  }
}
