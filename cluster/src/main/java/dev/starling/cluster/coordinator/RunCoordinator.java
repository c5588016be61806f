package dev.starling.cluster.coordinator;

import akka.actor.CoordinatedShutdown;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import dev.starling.actor.LearnerEvent;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.WholeMessages;
import dev.starling.cluster.placement.LearnerPlacement;
import dev.starling.cluster.reporter.NodeReporter;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.run.RunDescription;
import dev.starling.summary.RunEnd;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.concurrent.NanoClock;

/**
 * The cluster singleton that coordinates one run at a time. It accepts submissions, and forwards
 * the messages of nodes and learners to the run's {@link RunLifecycle}. Any node may join or leave
 * meanwhile, including this one: a successor restores the run from the {@link RunBackup} on every
 * node, and queries nodes and learners again.
 */
public final class RunCoordinator extends AbstractBehavior<CoordinatorMessage> {
  private static final Duration ASK_AGAIN = Duration.ofMillis(10);

  /**
   * Time for the submitter to fetch models and links after its run, before the cluster shuts down.
   */
  private static final Duration FETCHING = Duration.ofSeconds(5);

  /**
   * Pause of shard rebalancing after a stopped run's last message, so that models stay on their
   * nodes.
   */
  private static final Duration REST = FETCHING.multipliedBy(2);

  private static final Duration MAX_BACKUP_QUERY = Duration.ofSeconds(2);

  private final CoordinatorContext coordinator;
  private final CoordinatedShutdown ending;
  private final BackupQuery backupQuery = new BackupQuery();
  private Set<ActorRef<ReporterMessage>> all = Set.of();
  private Set<ActorRef<ReporterMessage>> reachable = Set.of();

  /**
   * Run ids with part numbers; two runs with one id would share their directory and their frames.
   */
  private final Set<String> used = new HashSet<>();

  /** Whether the cluster is to shut down once no run is in progress. */
  private boolean stopping;

  /** The run in progress; null without one. */
  private RunLifecycle lifecycle;

  /** The last finished run, until another is accepted; null without one. */
  private LastRun last;

  /** The membership events of the current run, or else of the last one. */
  private MembershipLog membershipLog = new MembershipLog(MembershipEvents.NONE);

  private RunCoordinator(ActorContext<CoordinatorMessage> context, CoordinatorContext coordinator) {
    super(context);
    this.coordinator = coordinator;
    ending = CoordinatedShutdown.get(context.getSystem());
    ActorRef<Receptionist.Listing> listings =
        context.messageAdapter(
            Receptionist.Listing.class,
            listing ->
                new Nodes(
                    listing.getServiceInstances(NodeReporter.KEY),
                    listing.getAllServiceInstances(NodeReporter.KEY)));
    context.getSystem().receptionist().tell(Receptionist.subscribe(NodeReporter.KEY, listings));
  }

  public static Behavior<CoordinatorMessage> create(
      LearnerPlacement learners, Membership membership, NanoClock clock) {
    return WholeMessages.joined(
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers ->
                        new RunCoordinator(
                            context, parts(context, timers, learners, membership, clock)))));
  }

  private static CoordinatorContext parts(
      ActorContext<CoordinatorMessage> context,
      TimerScheduler<CoordinatorMessage> timers,
      LearnerPlacement learners,
      Membership membership,
      NanoClock clock) {
    return new CoordinatorContext(
        context.getSelf(),
        timers,
        learners,
        context.messageAdapter(LearnerEvent.class, FromLearner::new),
        MessageParts.of(context.getSystem()),
        new NodeAddress(context.getSystem()),
        membership,
        clock,
        context.getLog());
  }

  @Override
  public Receive<CoordinatorMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Nodes.class, this::onNodes)
        .onMessage(CoordinatorMessage.Recalled.class, this::onRecalled)
        .onMessage(BackupQueryTimeout.class, over -> concludeBackupQuery())
        .onMessage(CoordinatorMessage.Submit.class, this::onSubmit)
        .onMessage(CoordinatorMessage.Follow.class, this::onFollow)
        .onMessage(CoordinatorMessage.GetStatus.class, this::onGetStatus)
        .onMessage(CoordinatorMessage.StopNodes.class, this::onStopNodes)
        .onMessage(StopAll.class, stop -> onStopAll())
        .onMessage(CoordinatorMessage.EndRun.class, this::onEndRun)
        .onMessage(
            CoordinatorMessage.NodeHolds.class, m -> during(m.runId(), c -> c.onNodeHolds(m)))
        .onMessage(
            CoordinatorMessage.NodePrepared.class, m -> during(m.runId(), c -> c.onNodePrepared(m)))
        .onMessage(
            CoordinatorMessage.NodeConnected.class,
            m -> during(m.runId(), c -> c.onNodeConnected(m)))
        .onMessage(
            CoordinatorMessage.SitesNamed.class,
            m -> during(m.runId(), c -> c.run().nameSites(m.sites())))
        .onMessage(
            CoordinatorMessage.NodeLoading.class, m -> during(m.runId(), c -> c.onNodeLoading(m)))
        .onMessage(CoordinatorMessage.Resumed.class, m -> during(m.runId(), c -> c.onResumed(m)))
        .onMessage(CoordinatorMessage.Scoring.class, m -> during(m.runId(), c -> c.onScoring(m)))
        .onMessage(CoordinatorMessage.Scored.class, m -> during(m.runId(), c -> c.onScored(m)))
        .onMessage(
            CoordinatorMessage.Reported.class,
            m -> during(m.report().runId(), c -> c.onReported(m)))
        .onMessage(
            CoordinatorMessage.NodeFinished.class, m -> during(m.runId(), c -> c.onNodeFinished(m)))
        .onMessage(
            CoordinatorMessage.NodeEnded.class,
            m -> during(m.report().runId(), c -> c.onNodeEnded(m)))
        .onMessage(
            CoordinatorMessage.NodeFailed.class, m -> during(m.runId(), c -> c.onNodeFailed(m)))
        .onMessage(FromLearner.class, from -> onLearner(from.event()))
        .onMessage(
            TimerMessage.StartAgain.class, m -> during(m.runId(), RunLifecycle::onStartAgain))
        .onMessage(TimerMessage.Change.class, m -> during(m.runId(), RunLifecycle::onChange))
        .onMessage(TimerMessage.Publish.class, m -> during(m.runId(), RunLifecycle::onPublish))
        .onMessage(TimerMessage.TimeIsUp.class, m -> during(m.runId(), c -> c.end(RunEnd.SECONDS)))
        .onMessage(TimerMessage.TooSlow.class, m -> during(m.runId(), c -> c.onTooSlow(m)))
        .build();
  }

  private Behavior<CoordinatorMessage> onNodes(Nodes nodes) {
    if (ending.getShutdownReason().isPresent()) {
      // A node that is shutting down sees all nodes leave; that does not end the run.
      return this;
    }
    reachable = nodes.reachable();
    all = nodes.all();
    if (backupQuery.ask(reachable, coordinator.self())) {
      coordinator.timers().startSingleTimer(new BackupQueryTimeout(), MAX_BACKUP_QUERY);
    }
    return whileUnderWay(
        under -> {
          reachable.forEach(under::welcome);
          under.retain(nodes.all());
        });
  }

  private Behavior<CoordinatorMessage> onRecalled(CoordinatorMessage.Recalled recalled) {
    return backupQuery.hear(recalled) ? concludeBackupQuery() : this;
  }

  private Behavior<CoordinatorMessage> concludeBackupQuery() {
    boolean isNew = !backupQuery.isOver();
    backupQuery
        .conclude()
        .ifPresent(
            record -> {
              membershipLog = new MembershipLog(record.membershipEvents());
              lifecycle = RunLifecycle.goOn(coordinator, record, membershipLog, reachable, all);
              used.add(partOf(record.run()));
            });
    stopping |= backupQuery.isLast();
    if (isNew && stopping) {
      during("", RunLifecycle::stopAndShutDown);
      // The previous coordinator's run may just have ended.
      stopAllWhenIdle(backupQuery.isLast() ? FETCHING : Duration.ZERO);
    }
    return this;
  }

  private Behavior<CoordinatorMessage> onSubmit(CoordinatorMessage.Submit submit) {
    String id = submit.run().id();
    if (stopping) {
      submit.submitter().tell(new RunEvent.Refused("the cluster is shutting down"));
    } else if (lifecycle != null) {
      String refusal =
          "run " + lifecycle.run().id() + " is in progress: stop it or wait for it to finish";
      submit.submitter().tell(new RunEvent.Refused(refusal));
    } else if (used.contains(partOf(submit.run()))) {
      String refusal = "run id " + id + " has already been used on this cluster: choose another id";
      submit.submitter().tell(new RunEvent.Refused(refusal));
    } else if (!backupQuery.isOver()) {
      // Retry silently: the receptionist is about to list this node.
      coordinator.timers().startSingleTimer(submit, ASK_AGAIN);
    } else {
      membershipLog = new MembershipLog(MembershipEvents.NONE);
      RunSecret secret = submit.isSealed() ? RunSecret.draw() : RunSecret.NONE;
      RunState run =
          new RunState(
              submit.run(), secret, submit.submitter(), membershipLog, coordinator.parts());
      lifecycle = RunLifecycle.begin(coordinator, run, membershipLog);
      last = null;
      coordinator.learners().rest(0);
      used.add(partOf(submit.run()));
      coordinator.log().info("run {}: {} learners on {} nodes", id, run.size(), reachable.size());
      reachable.forEach(lifecycle::welcome);
    }
    return this;
  }

  private Behavior<CoordinatorMessage> onFollow(CoordinatorMessage.Follow follow) {
    String id = follow.runId();
    String part = partOf(id, follow.part());
    if (lifecycle != null && part.equals(partOf(lifecycle.run().description()))) {
      coordinator.log().info("run {}: a new client has attached", id);
      during(id, under -> under.follow(follow.follower()));
    } else if (!backupQuery.isOver()) {
      coordinator.timers().startSingleTimer(follow, ASK_AGAIN);
    } else if (last != null && part.equals(last.part())) {
      coordinator.parts().tell(follow.follower(), last.finalEvent(reachable), last.learners());
    } else {
      follow.follower().tell(new RunEvent.Unknown(id));
    }
    return this;
  }

  private static String partOf(RunDescription run) {
    return partOf(run.id(), run.checkpoints().part());
  }

  /** Adds the part number, because a resumed run keeps its id. */
  private static String partOf(String runId, int part) {
    return runId + "/" + part;
  }

  private Behavior<CoordinatorMessage> onLearner(LearnerEvent event) {
    if (event instanceof LearnerEvent.Started started) {
      return during(started.runId(), c -> c.onStarted(started));
    }
    if (event instanceof LearnerEvent.Left left) {
      return during(left.runId(), c -> c.onLeft(left));
    }
    if (event instanceof LearnerEvent.Failed failed) {
      String cause = "learner " + failed.learner() + " failed: " + failed.cause();
      return during(failed.runId(), c -> c.fail(cause));
    }
    return this;
  }

  private Behavior<CoordinatorMessage> onGetStatus(CoordinatorMessage.GetStatus request) {
    if (!backupQuery.isOver()) {
      // Wait, because the previous coordinator may have left a run.
      coordinator.timers().startSingleTimer(request, ASK_AGAIN);
      return this;
    }
    RunState run = lifecycle == null ? null : lifecycle.run();
    request
        .replyTo()
        .tell(
            StatusAnswer.ofCoordinator(
                run,
                reachable,
                coordinator.addresses(),
                coordinator.membership(),
                membershipLog,
                coordinator.clock().nanoTime()));
    return this;
  }

  private Behavior<CoordinatorMessage> onEndRun(CoordinatorMessage.EndRun request) {
    if (!backupQuery.isOver()) {
      // Wait, because the request is for the run that this coordinator is about to take over.
      coordinator.timers().startSingleTimer(request, ASK_AGAIN);
      return this;
    }
    return during(request.runId(), RunLifecycle::stop);
  }

  private Behavior<CoordinatorMessage> onStopNodes(CoordinatorMessage.StopNodes request) {
    if (request.node().isEmpty()) {
      stopping = true;
      during("", RunLifecycle::stopAndShutDown);
      stopAllWhenIdle(Duration.ZERO);
      return this;
    }
    for (ActorRef<ReporterMessage> reporter : reachable) {
      String address = NodeAddress.text(coordinator.addresses().of(reporter));
      if (List.of(address, coordinator.membership().nameOf(address)).contains(request.node())) {
        reporter.tell(new ReporterMessage.Leave(false));
      }
    }
    return this;
  }

  private void stopAllWhenIdle(Duration delay) {
    // A new coordinator knows neither the nodes nor their run yet.
    if (stopping && lifecycle == null && backupQuery.isOver()) {
      coordinator.timers().startSingleTimer(new StopAll(), delay);
    }
  }

  private Behavior<CoordinatorMessage> onStopAll() {
    reachable.forEach(reporter -> reporter.tell(new ReporterMessage.Leave(true)));
    return this;
  }

  /** Applies {@code action} if the run with this id is in progress; an empty id matches any run. */
  private Behavior<CoordinatorMessage> during(String runId, Consumer<RunLifecycle> action) {
    boolean isMeant = lifecycle != null && (lifecycle.run().id().equals(runId) || runId.isEmpty());
    return isMeant ? whileUnderWay(action) : this;
  }

  private Behavior<CoordinatorMessage> whileUnderWay(Consumer<RunLifecycle> action) {
    if (lifecycle != null) {
      action.accept(lifecycle);
      if (lifecycle.isOver() || lifecycle.run().phase() == RunPhase.ENDING) {
        coordinator.learners().rest(REST.toNanos());
      }
      if (lifecycle.isOver()) {
        RunState run = lifecycle.run();
        last = new LastRun(partOf(run.description()), run.size(), run.listener().finalEvent());
        lifecycle = null;
        stopAllWhenIdle(FETCHING);
      }
    }
    return this;
  }

  /** A message to self other than a {@link TimerMessage}; it never leaves the JVM. */
  private interface Internal extends CoordinatorMessage, NoSerializationVerificationNeeded {}

  /** Ends the wait for backups. */
  private record BackupQueryTimeout() implements Internal {}

  /** Shuts down all nodes. */
  private record StopAll() implements Internal {}

  private record Nodes(Set<ActorRef<ReporterMessage>> reachable, Set<ActorRef<ReporterMessage>> all)
      implements Internal {}

  private record FromLearner(LearnerEvent event) implements Internal {}
}
