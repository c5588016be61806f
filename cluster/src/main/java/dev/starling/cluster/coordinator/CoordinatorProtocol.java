package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.NodeState;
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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The decisions of the coordinator, which drives one run at a time. It accepts submissions, and
 * forwards the nodes' messages to the run's {@link RunLifecycle}. Any node may join or leave
 * meanwhile, including this one, and any message may be lost or late. Nothing is retried singly:
 * each tick sends every node the whole state, and each node answers with its own. Time and the
 * network are ports, so the protocol also runs in virtual time. Used by one thread.
 */
final class CoordinatorProtocol {
  static final Duration TICK = Duration.ofSeconds(1);

  private final CoordinatorContext coordinator;

  /**
   * Run ids with part numbers; two runs with one id would share their directory and their frames.
   */
  private final Set<RunPart> used = new HashSet<>();

  private final WaitingResults waiting;

  /** Requests that wait for the takeover, or for the last run's outcome to be stored. */
  private final Deque<CoordinatorMessage> deferred = new ArrayDeque<>();

  private Set<ActorRef<ReporterMessage>> all = Set.of();
  private Set<ActorRef<ReporterMessage>> reachable = Set.of();

  /** Null once the coordinator has taken over. */
  private BackupQuery query;

  private SyncSender syncs;

  /** The run in progress; null without one. */
  private RunLifecycle lifecycle;

  /** The last finished run, until another is accepted; null without one. */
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
    waiting = new WaitingResults(ports.log());
    query = new BackupQuery(coordinator);
    timers.after(TICK, this::tick);
  }

  /** Sets the reporters of the reachable members, and those of all members. */
  void onNodes(
      Set<ActorRef<ReporterMessage>> reachableNow, Set<ActorRef<ReporterMessage>> members) {
    reachable = reachableNow;
    all = members;
    if (query != null) {
      query.ask(reachable);
    } else if (lifecycle != null) {
      lifecycle.onNodes(reachable, all);
    }
    advance();
  }

  void receive(CoordinatorMessage message) {
    if (isRequest(message)) {
      deferred.add(message);
    } else if (query != null && message instanceof CoordinatorMessage.Recalled recalled) {
      query.hear(recalled, reachable);
    } else if (lifecycle != null) {
      lifecycle.receive(message);
    } else if (last != null && message instanceof NodeState state) {
      last.hear(state, reachable);
    } else if (last != null && message instanceof CoordinatorMessage.Receipt receipt) {
      last.onReceipt(receipt.client());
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
    } else if (last != null) {
      last.repeat(reachable);
    }
  }

  /** Takes the steps that the last event has made possible. */
  private void advance() {
    if (query != null && query.isAnsweredBy(all) && !query.awaitsUnlistedNode(all)) {
      syncs = new SyncSender(coordinator, query.term(), waiting);
      query.newest().ifPresent(this::continueFrom);
      query = null;
    }
    concludeIfOver();
    while (!deferred.isEmpty() && query == null && (last == null || last.isAnnounced())) {
      answer(deferred.remove());
      concludeIfOver();
    }
  }

  private void continueFrom(ReporterMessage.Sync newest) {
    if (newest.isLast()) {
      syncs.shutDownAfterRun();
    }
    newest.waiting().forEach(part -> query.outcomeOf(part).ifPresent(waiting::add));
    used.addAll(newest.waiting());
    newest.outcome().forEach(this::conclude);
    for (RunBackup backup : newest.backup()) {
      RunDescription run = newest.run().get(0);
      coordinator.log().warn("run {}: taking over from the previous coordinator", run.id());
      open(run, backup.secret(), backup.submitter(), backup.membershipEvents());
      lifecycle.takeOver(backup, query.statesIn(run, all), reachable, all);
    }
  }

  private void open(
      RunDescription run, RunSecret secret, ActorRef<RunEvent> client, MembershipEvents before) {
    membershipLog = new MembershipLog(before);
    lifecycle =
        new RunLifecycle(
            coordinator,
            syncs,
            new RunState(run, secret, client, membershipLog, coordinator.parts()));
    last = null;
  }

  private void concludeIfOver() {
    if (lifecycle != null && lifecycle.finalEvent().isPresent()) {
      RunState run = lifecycle.run();
      RunOutcome outcome =
          new RunOutcome(
              RunPart.of(run.description()),
              run.size(),
              lifecycle.finalEvent().get(),
              List.of(run.listener().follower()));
      waiting.add(outcome);
      conclude(outcome);
    }
  }

  private void conclude(RunOutcome outcome) {
    lifecycle = null;
    used.add(outcome.part());
    last = new RunConclusion(coordinator, syncs, outcome);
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
      if (waiting.removeIf(release.part()::equals) && last != null) {
        last.storeAgain();
      }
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
                  waiting.listOn(all),
                  coordinator.clock().nanoTime()));
    } else if (lifecycle != null
        && request instanceof CoordinatorMessage.EndRun end
        && (end.runId().isEmpty() || end.runId().equals(lifecycle.run().id()))) {
      lifecycle.stop();
    }
  }

  private void onSubmit(CoordinatorMessage.Submit submit) {
    RunDescription run = submit.run();
    if (syncs.isLast()) {
      submit.submitter().tell(new RunEvent.Refused("the cluster is shutting down"));
    } else if (lifecycle != null) {
      String refusal =
          "run " + lifecycle.run().id() + " is in progress: stop it or wait for it to finish";
      submit.submitter().tell(new RunEvent.Refused(refusal));
    } else if (used.contains(RunPart.of(run))) {
      String refusal =
          "run id " + run.id() + " has already been used on this cluster: choose another id";
      submit.submitter().tell(new RunEvent.Refused(refusal));
    } else {
      // A resumed run replaces the results of its earlier part.
      waiting.removeIf(part -> part.runId().equals(run.id()));
      open(
          run,
          submit.isSealed() ? RunSecret.draw() : RunSecret.NONE,
          submit.submitter(),
          MembershipEvents.NONE);
      coordinator
          .log()
          .info("run {}: {} learners on {} nodes", run.id(), run.learners(), reachable.size());
      lifecycle.onNodes(reachable, all);
    }
  }

  private void onFollow(CoordinatorMessage.Follow follow) {
    RunPart part = new RunPart(follow.runId(), follow.part());
    if (lifecycle != null && part.equals(RunPart.of(lifecycle.run().description()))) {
      coordinator.log().info("run {}: a new client has attached", follow.runId());
      lifecycle.follow(follow.follower());
    } else {
      Optional.ofNullable(last)
          .map(RunConclusion::outcome)
          .filter(outcome -> outcome.part().equals(part))
          .or(() -> waiting.find(part))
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
      if (lifecycle == null) {
        stopAll();
      } else {
        lifecycle.stop();
      }
      return;
    }
    for (ActorRef<ReporterMessage> reporter : reachable) {
      String address = NodeAddress.text(coordinator.addresses().of(reporter));
      if (List.of(address, coordinator.membership().nameOf(address)).contains(request.node())) {
        reporter.tell(new ReporterMessage.Leave(false));
      }
    }
  }

  private void stopAll() {
    reachable.forEach(reporter -> reporter.tell(new ReporterMessage.Leave(true)));
  }
}
