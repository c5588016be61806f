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

  public static Behavior<RunEvent> create(Consumer<RunEvent> listener) {
    return WholeMessages.joined(forwarding(listener, Optional.empty()));
  }

  private static Behavior<RunEvent> forwarding(
      Consumer<RunEvent> listener, Optional<ActorRef<CoordinatorMessage>> receiptTo) {
    return Behaviors.receive(
        (context, event) -> {
          if (event instanceof RunEvent.ReceiptRequest request) {
            return forwarding(listener, Optional.of(request.coordinator()));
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
