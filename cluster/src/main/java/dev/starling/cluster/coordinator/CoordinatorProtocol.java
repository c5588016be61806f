package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.messages.ClusterStatus.WaitingRun;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunOutcome;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.Timers;
import dev.starling.cluster.reporter.NodeProtocol;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.run.RunDescription;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The decisions of the coordinator, which drives one run at a time. It keeps submissions in the
 * {@link RunQueue}, and forwards the nodes' messages to the run's {@link RunLifecycle}. Any node
 * may join or leave meanwhile, including this one, and any message may be lost or late. Nothing is
 * retried singly: each tick sends every node the whole state, and each node answers with its own.
 * Time and the network are ports, so the protocol also runs in virtual time. Used by one thread.
 */
final class CoordinatorProtocol {
  static final Duration TICK = Duration.ofSeconds(1);

  private final CoordinatorContext coordinator;

  private final RunQueue queue = new RunQueue();
  private final QueueReplicas replicas;
  private final QueueRecovery recovery;

  /** Requests that wait for the takeover, or for the last run's outcome to be stored. */
  private final Deque<CoordinatorMessage> deferred = new ArrayDeque<>();

  private Set<ActorRef<ReporterMessage>> all = Set.of();
  private Set<ActorRef<ReporterMessage>> reachable = Set.of();

  /** The largest size of the cluster during the run in progress. */
  private int mostNodes;

  /** Null once the coordinator has taken over. */
  private BackupQuery query;

  private SyncSender syncs;

  /** The run in progress; null without one. */
  private RunLifecycle lifecycle;

  /** The last finished run; null without one. */
  private RunConclusion last;

  /** The membership events of the current run, or else of the last one. */
  private MembershipLog membershipLog = new MembershipLog(MembershipEvents.NONE);

  CoordinatorProtocol(CoordinatorContext ports) {
    // A timer of the run may end it.
    Timers timers =
        (delay, task) ->
            ports
                .timers()
                .after(
                    delay,
                    () -> {
                      task.run();
                      advance();
                    });
    coordinator =
        new CoordinatorContext(
            ports.self(),
            timers,
            ports.parts(),
            ports.addresses(),
            ports.membership(),
            ports.clock(),
            ports.log());
    replicas = new QueueReplicas(coordinator, queue);
    recovery = new QueueRecovery(queue, coordinator.clock());
    query = new BackupQuery(coordinator);
    timers.after(TICK, this::tick);
  }

  /** Sets the reporters of the reachable members, and those of all members. */
  void onNodes(
      Set<ActorRef<ReporterMessage>> reachableNow, Set<ActorRef<ReporterMessage>> members) {
    reachable = reachableNow;
    all = members;
    mostNodes = Math.max(mostNodes, all.size());
    if (query != null) {
      query.ask(reachable);
    } else if (lifecycle != null) {
      lifecycle.onNodes(reachable, all);
    }
    replicate();
    advance();
  }

  void receive(CoordinatorMessage message) {
    if (isRequest(message)) {
      deferred.add(message);
    } else if (query != null && message instanceof CoordinatorMessage.Recalled recalled) {
      query.hear(recalled, reachable);
    } else if (message instanceof CoordinatorMessage.Recalled recalled) {
      onRecalled(recalled);
    } else if (message instanceof CoordinatorMessage.Replicated answer) {
      replicas.hear(answer);
      answer.unwritten().forEach(this::refuseIfNew);
    } else if (last != null && message instanceof CoordinatorMessage.Receipt receipt) {
      last.onReceipt(receipt.client());
    } else if (lifecycle != null) {
      lifecycle.receive(message);
    } else if (last != null && message instanceof NodeState state) {
      last.hear(state, reachable);
    }
    advance();
  }

  private static boolean isRequest(CoordinatorMessage message) {
    return message instanceof CoordinatorMessage.Submit
        || message instanceof CoordinatorMessage.Follow
        || message instanceof CoordinatorMessage.Release
        || message instanceof CoordinatorMessage.GetStatus
        || message instanceof CoordinatorMessage.EndRun
        || message instanceof CoordinatorMessage.StopNodes;
  }

  private void tick() {
    coordinator.timers().after(TICK, this::tick);
    if (query != null) {
      query.ask(reachable);
    } else if (lifecycle != null) {
      lifecycle.tick();
      Optional.ofNullable(last).ifPresent(before -> before.deliverIfStored(reachable));
    } else if (last != null) {
      last.repeat(reachable);
    } else {
      sendQueue();
    }
    replicate();
    replicas.tellPlaces(reachable);
    tellStopped();
  }

  /**
   * Also asks the nodes that have joined since the takeover for the queues that they have stored.
   */
  private void replicate() {
    if (query == null) {
      reachable.stream()
          .filter(node -> !replicas.hasMerged(node))
          .forEach(node -> node.tell(new ReporterMessage.Recall(syncs.term(), coordinator.self())));
    }
    replicas.replicate(reachable, Math.max(all.size(), recovery.awaitedNodes()));
  }

  private void onRecalled(CoordinatorMessage.Recalled recalled) {
    if (!replicas.hasMerged(recalled.state().reporter())) {
      List<QueuedRun> before = queue.all();
      merge(recalled);
      if (!queue.all().equals(before)) {
        publishQueue();
      }
    }
  }

  private void merge(CoordinatorMessage.Recalled recalled) {
    replicas.noteMerged(recalled.state().reporter(), recalled.restored().queue().ended());
    recovery.merge(recalled.restored(), lifecycle != null);
    dropEnded();
    if (lifecycle != null && !lifecycle.run().isEndRequested()) {
      queue.first().filter(QueuedRun::isStopped).ifPresent(run -> lifecycle.stop(run.stoppedBy()));
    }
  }

  /** Drops the runs that a stale copy of the queue has brought back. */
  private void dropEnded() {
    for (QueuedRun run : queue.all()) {
      if (queue.hasEnded(run.part()) && isInProgress(run)) {
        lifecycle.abandon();
      } else if (queue.hasEnded(run.part())) {
        queue.remove(run.part());
      }
    }
  }

  private void refuseIfNew(CoordinatorMessage.Unwritten copy) {
    queue
        .find(copy.part().runId())
        .filter(run -> run.part().equals(copy.part()) && !replicas.isConfirmed(run.part()))
        .ifPresent(run -> {
          log(run, "refused: " + copy.cause());
          run.client().tell(new RunEvent.Refused(copy.cause()));
          queue.discard(run.part());
          publishQueue();
        });
  }

  /** Takes the steps that the last event has made possible. */
  private void advance() {
    if (query != null && query.isAnsweredBy(all) && !query.awaitsUnlistedNode(all)) {
      syncs = new SyncSender(coordinator, query.term(), queue);
      query.newest().ifPresent(this::continueFrom);
      concludeIfOver();
      List<CoordinatorMessage.Recalled> answers = query.answers();
      query = null;
      answers.forEach(this::onRecalled);
    }
    replicas.confirm(reachable);
    recovery.check((int) reachable.stream().filter(replicas::hasMerged).count());
    if (last != null && last.isKept() && !queue.hasEnded(last.outcome().part())) {
      queue.noteEnded(last.outcome().part());
      dropEnded();
    }
    concludeIfOver();
    while (query == null && (last == null || last.isAnnounced())) {
      if (lifecycle == null && queue.first().filter(this::mayStart).isPresent()) {
        start(queue.first().get());
      } else if (deferred.isEmpty()) {
        return;
      } else {
        answer(deferred.remove());
      }
      concludeIfOver();
    }
  }

  private boolean mayStart(QueuedRun next) {
    return (last == null || last.isSettled())
        && (next.isStopped()
            || (replicas.isConfirmed(next.part()) && recovery.awaitedNodes() == 0));
  }

  private void continueFrom(ReporterMessage.Sync newest) {
    if (newest.isLast()) {
      syncs.shutDownAfterRun();
    }
    for (QueuedRun run : newest.queue()) {
      Optional<CoordinatorMessage.Submit> submission = query.submissionOf(run.part());
      // The client of a lost submission has not been told a place, and so repeats it.
      if (submission.isPresent()
          || newest.run().stream().map(RunPart::of).anyMatch(run.part()::equals)) {
        queue.restore(run, submission);
      }
    }
    newest.outcome().forEach(this::conclude);
    for (RunBackup backup : newest.backup()) {
      RunDescription run = newest.run().get(0);
      coordinator.log().warn("run {}: taking over from the previous coordinator", run.id());
      open(run, backup.secret(), backup.submitter(), backup.membershipEvents());
      mostNodes = Math.max(all.size(), backup.nodes().size());
      String stoppedBy = queue.first().orElseThrow().stoppedBy();
      lifecycle.takeOver(stoppedBy, backup, query.statesIn(run, all), reachable, all);
    }
  }

  private void start(QueuedRun next) {
    CoordinatorMessage.Submit submit = queue.submission(next.part()).orElseThrow();
    Optional<String> obstacle = recovery.obstacle(next, submit.run());
    if (!next.isStopped() && obstacle.isPresent()) {
      log(next, obstacle.get());
      conclude(
          new RunOutcome(
              next.part(), 0, new RunEvent.Failed(obstacle.get()), List.of(next.client())));
    } else if (!next.isStopped()) {
      RunDescription run = recovery.start(next, submit.run());
      RunSecret secret = submit.isSealed() ? RunSecret.draw() : RunSecret.NONE;
      open(run, secret, next.client(), MembershipEvents.NONE);
      mostNodes = all.size();
      log(next, run.learners() + " learners on " + reachable.size() + " nodes");
      if (next.starts() > 0) {
        lifecycle.notice(run.checkpoints().restartText());
      }
      lifecycle.onNodes(reachable, all);
      publishQueue();
    } else if (next.stoppedBy().isEmpty() && next.starts() == 0) {
      next.client().tell(refusalOf(next));
      queue.discard(next.part());
      publishQueue();
    } else {
      conclude(new RunOutcome(next.part(), 0, refusalOf(next), List.of(next.client())));
    }
  }

  private void publishQueue() {
    if (lifecycle != null) {
      lifecycle.publish();
    } else if (last != null) {
      last.storeAgain();
      last.sendSyncs(reachable);
    } else {
      sendQueue();
    }
    replicate();
  }

  private void sendQueue() {
    syncs.nextRound();
    reachable.forEach(syncs::send);
  }

  private void log(QueuedRun run, String line) {
    String owner = run.owner().isEmpty() ? "" : " (owner " + run.owner() + ")";
    coordinator.log().info("run {}: {}{}", run.part().runId(), line, owner);
  }

  private void open(
      RunDescription run, RunSecret secret, ActorRef<RunEvent> client, MembershipEvents before) {
    membershipLog = new MembershipLog(before);
    lifecycle =
        new RunLifecycle(
            coordinator,
            syncs,
            new RunState(run, secret, client, membershipLog, coordinator.parts()));
  }

  /** Returns whether a run without models is better started again than ended or continued. */
  private boolean mayStartAgain(QueuedRun run) {
    return !run.owner().isEmpty()
        && !run.isStopped()
        && !queue.hasEnded(run.part())
        && queue
            .submission(run.part())
            .filter(submit -> !submit.run().privacy().isEnabled())
            .isPresent();
  }

  private void concludeIfOver() {
    if (lifecycle != null
        && lifecycle.hasLostAllModels()
        && mayStartAgain(queue.first().orElseThrow())) {
      lifecycle.notice("every node with a model has gone: the run will start again");
      queue.follow(queue.first().orElseThrow(), lifecycle.run().follower());
      lifecycle.abandon();
      lifecycle = null;
      recovery.await(mostNodes);
      publishQueue();
    }
    if (lifecycle != null && lifecycle.finalEvent().isPresent()) {
      RunState run = lifecycle.run();
      RunOutcome outcome =
          new RunOutcome(
              RunPart.of(run.description()),
              run.size(),
              lifecycle.finalEvent().get(),
              List.of(run.follower()));
      conclude(outcome);
    }
  }

  private void conclude(RunOutcome outcome) {
    last = new RunConclusion(coordinator, syncs, () -> all, outcome);
    if (lifecycle != null) {
      lifecycle.run().nodes().stream().filter(RunNode::isLeaving).forEach(last::noteLeaving);
    }
    lifecycle = null;
    queue.remove(outcome.part());
    last.repeat(reachable);
    if (syncs.isLast()) {
      coordinator.timers().after(NodeProtocol.FETCHING, this::stopAll);
    }
  }

  private void answer(CoordinatorMessage request) {
    if (request instanceof CoordinatorMessage.Submit submit) {
      onSubmit(submit);
    } else if (request instanceof CoordinatorMessage.Follow follow) {
      onFollow(follow);
    } else if (request instanceof CoordinatorMessage.Release release) {
      onRelease(release);
    } else if (request instanceof CoordinatorMessage.StopNodes stop) {
      onStopNodes(stop);
    } else if (request instanceof CoordinatorMessage.GetStatus asked) {
      asked
          .replyTo()
          .tell(
              StatusAnswer.ofCoordinator(
                  lifecycle == null ? null : lifecycle.run(),
                  reachable,
                  coordinator.addresses(),
                  coordinator.membership(),
                  membershipLog,
                  replicas.results(),
                  queue.active(),
                  coordinator.clock().nanoTime()));
    } else if (request instanceof CoordinatorMessage.EndRun end) {
      queue.find(end.runId()).ifPresent(run -> stop(end.runId(), end.by()));
    }
  }

  private void stop(String runId, String by) {
    queue.stop(runId, by);
    QueuedRun run = queue.find(runId).orElseThrow();
    log(run, "stopped by " + (run.stoppedBy().isEmpty() ? "its owner" : run.stoppedBy()));
    if (isInProgress(run)) {
      lifecycle.stop(run.stoppedBy());
    } else {
      tellStopped();
      publishQueue();
    }
  }

  private boolean isInProgress(QueuedRun run) {
    return lifecycle != null && lifecycle.run().id().equals(run.part().runId());
  }

  /** Tells the clients of stopped runs now, and not only at their turn. */
  private void tellStopped() {
    queue.all().stream()
        .filter(run -> run.isStopped() && !isInProgress(run))
        .forEach(run -> run.client().tell(refusalOf(run)));
  }

  private static RunEvent refusalOf(QueuedRun stopped) {
    String cause = RunLifecycle.stoppedEarly(stopped.stoppedBy());
    return new RunEvent.Refused(
        stopped.starts() == 0 ? cause : cause + " again, after a loss of the nodes");
  }

  private void onRelease(CoordinatorMessage.Release release) {
    reachable.forEach(
        node -> node.tell(new ReporterMessage.Release(release.part(), release.missing())));
    queue
        .find(release.part().runId())
        .filter(run -> run.isStopped() && !isInProgress(run))
        .ifPresent(run -> queue.discard(run.part()));
  }

  private void onSubmit(CoordinatorMessage.Submit submit) {
    boolean isNew = queue.submission(RunPart.of(submit.run())).isEmpty();
    Optional<String> refusal =
        syncs.isLast() && isNew
            ? Optional.of("the cluster is shutting down")
            : queue.add(
                submit,
                replicas.results().stream().map(WaitingRun::runId).collect(Collectors.toSet()));
    if (refusal.isPresent()) {
      submit.submitter().tell(new RunEvent.Refused(refusal.get()));
    } else if (isNew && (queue.active().size() > 1 || !submit.owner().isEmpty())) {
      if (!submit.owner().isEmpty()) {
        replicas.awaitCopies(RunPart.of(submit.run()));
      }
      if (queue.active().size() > 1) {
        log(
            queue.find(submit.run().id()).orElseThrow(),
            "waits at place " + (queue.active().size() - 1));
      }
      publishQueue();
    }
  }

  private void onFollow(CoordinatorMessage.Follow follow) {
    RunPart part = new RunPart(follow.runId(), follow.part());
    Optional<QueuedRun> queued = queue.find(part.runId()).filter(run -> run.part().equals(part));
    if (queued.isPresent() && isInProgress(queued.get())) {
      log(queued.get(), "a new client has attached");
      lifecycle.follow(follow.follower());
    } else if (queued.isPresent()) {
      QueuedRun run = queued.get();
      run.client().tell(new RunEvent.Superseded(part.runId()));
      queue.follow(run, follow.follower());
      follow
          .follower()
          .tell(run.isStopped() ? refusalOf(run) : new RunEvent.Following(part.runId()));
    } else {
      Optional.ofNullable(last)
          .map(RunConclusion::outcome)
          .filter(outcome -> lifecycle == null && outcome.part().equals(part))
          .ifPresentOrElse(
              outcome ->
                  coordinator
                      .parts()
                      .tell(follow.follower(), outcome.finalEventOn(reachable), outcome.learners()),
              () -> follow.follower().tell(new RunEvent.Unknown(follow.runId())));
    }
  }

  private void onStopNodes(CoordinatorMessage.StopNodes request) {
    if (request.node().isEmpty()) {
      syncs.shutDownAfterRun();
      queue.all().forEach(run -> stop(run.part().runId(), request.by()));
      if (lifecycle == null) {
        stopAll();
      }
      return;
    }
    for (ActorRef<ReporterMessage> reporter : reachable) {
      String address = NodeAddress.text(coordinator.addresses().of(reporter));
      if (List.of(address, coordinator.membership().nameOf(address)).contains(request.node())) {
        reachable.forEach(
            node -> node.tell(new ReporterMessage.NodeStopped(address, request.by())));
        reporter.tell(new ReporterMessage.Leave(false));
        if (lifecycle != null && !queue.first().orElseThrow().owner().equals(request.by())) {
          lifecycle.notice(
              "%s has asked node %s to leave"
                  .formatted(request.by(), coordinator.membership().nameOf(address)));
        }
      }
    }
  }

  private void stopAll() {
    reachable.forEach(reporter -> reporter.tell(new ReporterMessage.Leave(true)));
  }
}
