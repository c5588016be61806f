package dev.starling.cluster.reporter;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.Timers;
import dev.starling.cluster.messages.WholeMessages;

/** The actor that hosts a node's {@link NodeProtocol} and its {@link LaneHost}. */
public final class NodeReporter extends AbstractBehavior<ReporterMessage> {
  public static final ServiceKey<ReporterMessage> KEY =
      ServiceKey.create(ReporterMessage.class, "node-reporter");

  private final NodeContext node;
  private final LaneHost host;
  private final NodeProtocol protocol;

  private NodeReporter(
      ActorContext<ReporterMessage> context,
      TimerScheduler<ReporterMessage> timers,
      NodeContext node) {
    super(context);
    this.node = node;
    host = new LaneHost(context, timers, node);
    protocol =
        new NodeProtocol(
            node.name(),
            context.getSelf(),
            host,
            MessageParts.of(context.getSystem()),
            Timers.of(context, RunTasks.Task::new),
            node.clock());
    context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
    ActorRef<Receptionist.Listing> listings =
        context.messageAdapter(
            Receptionist.Listing.class,
            listing ->
                new RunTasks.Task(() -> host.exchange().meet(listing.getServiceInstances(KEY))));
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
        .onAnyMessage(this::onMessage)
        .onSignal(PostStop.class, _ -> onStop())
        .build();
  }

  /** A lane that waits for Python would keep the node from ending. */
  private Behavior<ReporterMessage> onStop() {
    host.endPython();
    return this;
  }

  private Behavior<ReporterMessage> onMessage(ReporterMessage message) {
    switch (message) {
      case RunTasks.Task task -> task.action().run();
      case ReporterMessage.Recorded recorded -> host.onRecorded(recorded);
      case ReporterMessage.LinkTraffic traffic -> host.onLinkTraffic(traffic);
      case ReporterMessage.Advanced advanced -> host.onAdvanced(advanced);
      case ReporterMessage.ReadLinks read -> host.onReadLinks(read);
      case ReporterMessage.ReadModel read -> host.onReadModel(read);
      case ReporterMessage.ReadPredictions read -> host.onReadPredictions(read);
      case ReporterMessage.CurvePoint point -> host.onCurvePoint(point);
      case ReporterMessage.ReadStored read -> node.results().answer(read);
      case ReporterMessage.Release release -> node.results().release(release);
      case ReporterMessage.Leave leave -> onLeave(leave);
      case ReporterMessage.NodeStopped stop ->
          node.membership().hearOfStop(stop.address(), stop.user());
      case ReporterMessage.NodeFailed failure -> node.membership().hearOfFailure(failure.address());
      default -> protocol.receive(message);
    }
    return this;
  }

  private void onLeave(ReporterMessage.Leave leave) {
    protocol.expectExit();
    if (leave.withAll()) {
      getContext().getLog().info("told to end with the cluster");
      node.end().run();
    } else {
      getContext().getLog().info("told to leave the cluster");
      protocol.leave();
    }
  }
}
