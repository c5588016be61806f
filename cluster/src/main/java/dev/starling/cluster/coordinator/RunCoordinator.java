package dev.starling.cluster.coordinator;

import akka.actor.CoordinatedShutdown;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.typed.Cluster;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.Timers;
import dev.starling.cluster.messages.WholeMessages;
import dev.starling.cluster.reporter.NodeReporter;
import org.agrona.concurrent.NanoClock;

/** The cluster singleton that hosts the {@link CoordinatorProtocol}. */
public final class RunCoordinator extends AbstractBehavior<CoordinatorMessage> {
  private final CoordinatorProtocol protocol;

  private RunCoordinator(
      ActorContext<CoordinatorMessage> context, Membership membership, NanoClock clock) {
    super(context);
    protocol =
        new CoordinatorProtocol(
            new CoordinatorContext(
                context.getSelf(),
                Timers.of(context, action -> new Task(this, action)),
                MessageParts.of(context.getSystem()),
                new NodeAddress(Cluster.get(context.getSystem()).selfMember().address()),
                membership,
                clock,
                context.getLog()));
    ActorRef<Receptionist.Listing> listings =
        context.messageAdapter(
            Receptionist.Listing.class, listing -> new Task(this, () -> onNodes(listing)));
    context.getSystem().receptionist().tell(Receptionist.subscribe(NodeReporter.KEY, listings));
  }

  public static Behavior<CoordinatorMessage> create(Membership membership, NanoClock clock) {
    return WholeMessages.joined(
        Behaviors.setup(context -> new RunCoordinator(context, membership, clock)));
  }

  @Override
  public Receive<CoordinatorMessage> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onMessage).build();
  }

  private Behavior<CoordinatorMessage> onMessage(CoordinatorMessage message) {
    if (!(message instanceof Task task)) {
      protocol.receive(message);
    } else if (task.owner().equals(this)) {
      task.action().run();
    }
    return this;
  }

  private void onNodes(Receptionist.Listing listing) {
    // A node that is shutting down sees all nodes leave; that does not end the run.
    if (CoordinatedShutdown.get(getContext().getSystem()).getShutdownReason().isEmpty()) {
      protocol.onNodes(
          listing.getServiceInstances(NodeReporter.KEY),
          listing.getAllServiceInstances(NodeReporter.KEY));
    }
  }

  /** A message to self, which is dropped if supervision has restarted the actor meanwhile. */
  private record Task(RunCoordinator owner, Runnable action)
      implements CoordinatorMessage, NoSerializationVerificationNeeded {}
}
