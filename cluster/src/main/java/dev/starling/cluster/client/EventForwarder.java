package dev.starling.cluster.client;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.WholeMessages;
import java.util.Optional;
import java.util.function.Consumer;

/** An actor that passes a run's events to a plain listener, and stops after the last event. */
public final class EventForwarder {
  private EventForwarder() {}

  /**
   * @param coordinators receives the run's coordinator whenever that names itself
   */
  public static Behavior<RunEvent> create(
      Consumer<RunEvent> listener, Consumer<ActorRef<CoordinatorMessage>> coordinators) {
    return WholeMessages.joined(forwarding(listener, coordinators, Optional.empty()));
  }

  private static Behavior<RunEvent> forwarding(
      Consumer<RunEvent> listener,
      Consumer<ActorRef<CoordinatorMessage>> coordinators,
      Optional<ActorRef<CoordinatorMessage>> receiptTo) {
    return Behaviors.receive((context, event) -> {
      if (event instanceof RunEvent.Contact contact) {
        coordinators.accept(contact.coordinator());
        return forwarding(listener, coordinators, Optional.of(contact.coordinator()));
      }
      if (event.isLast()) {
        receiptTo.ifPresent(
            coordinator -> coordinator.tell(new CoordinatorMessage.Receipt(context.getSelf())));
      }
      listener.accept(event);
      return event.isLast() ? Behaviors.stopped() : Behaviors.same();
    });
  }
}
