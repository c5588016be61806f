package dev.starling.cluster.client;

import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The actor on each node that external clients contact, at a fixed path. It forwards requests to
 * the run coordinator, on whichever node that runs. If the coordinator does not answer a status
 * request, because its node was just lost, the gate answers with its own node's view.
 */
public final class NodeGate {
  public static final String NAME = "gate";

  /** Shorter than a client's timeout for the answer. */
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  private NodeGate() {}

  /**
   * Creates the gate of one node.
   *
   * @param own supplies this node's view of the cluster; called by the actor
   * @param greeted receives the addresses of nodes in other parts of the cluster; called by the
   *     actor
   */
  public static Behavior<CoordinatorMessage> create(
      ActorRef<CoordinatorMessage> coordinator,
      Supplier<ClusterStatus> own,
      Consumer<HostPort> greeted) {
    return Behaviors.setup(context ->
        Behaviors.receive(CoordinatorMessage.class)
            .onMessage(
                CoordinatorMessage.GetStatus.class, asked -> ask(coordinator, asked, context))
            .onMessage(Answered.class, answered -> answer(answered, own))
            .onMessage(
                CoordinatorMessage.Greet.class,
                greeting -> {
                  greeted.accept(HostPort.parse(greeting.from(), 0));
                  return Behaviors.same();
                })
            .onAnyMessage(message -> {
              coordinator.tell(message);
              return Behaviors.same();
            })
            .build());
  }

  private static Behavior<CoordinatorMessage> ask(
      ActorRef<CoordinatorMessage> coordinator,
      CoordinatorMessage.GetStatus asked,
      ActorContext<CoordinatorMessage> context) {
    context.ask(
        ClusterStatus.class,
        coordinator,
        TIMEOUT,
        CoordinatorMessage.GetStatus::new,
        (status, silent) -> new Answered(asked.replyTo(), Optional.ofNullable(status)));
    return Behaviors.same();
  }

  private static Behavior<CoordinatorMessage> answer(
      Answered answered, Supplier<ClusterStatus> own) {
    answered.replyTo().tell(answered.status().orElseGet(own));
    return Behaviors.same();
  }

  static String path(String cluster, HostPort node) {
    return "akka://" + cluster + "@" + node + "/user/" + NAME;
  }

  /** The coordinator's answer to a status request; {@code status} is empty on timeout. */
  private record Answered(ActorRef<ClusterStatus> replyTo, Optional<ClusterStatus> status)
      implements CoordinatorMessage, NoSerializationVerificationNeeded {}
}
