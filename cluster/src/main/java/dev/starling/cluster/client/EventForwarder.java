package dev.starling.cluster.client;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.WholeMessages;
import java.util.function.Consumer;

/** An actor that passes a run's events to a plain listener, and stops after the last event. */
public final class EventForwarder {
  private EventForwarder() {}

  public static Behavior<RunEvent> create(Consumer<RunEvent> listener) {
    return WholeMessages.joined(
        Behaviors.receive(RunEvent.class)
            .onAnyMessage(
                event -> {
                  listener.accept(event);
                  return event.isLast() ? Behaviors.stopped() : Behaviors.same();
                })
            .build());
  }
}
