package dev.starling.cluster.group;

import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.messages.GroupMessage;
import dev.starling.group.Roster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The mailbox and the timer of a {@link GroupProtocol}, at the same path on every member. */
final class GroupActor {
  static final String NAME = "group";

  private GroupActor() {}

  /** Messages from the member's own threads. */
  enum Signal implements GroupMessage, NoSerializationVerificationNeeded {
    TICK,
    STATE_CHANGED
  }

  /** Carries the open addresses of one search. */
  record Found(List<String> addresses) implements GroupMessage, NoSerializationVerificationNeeded {}

  /**
   * Says that the node at an address has another token.
   *
   * @param claimsSameGroup false if the node is of another user's group, or of a cluster
   * @param isListed whether the user has named the node's machine
   */
  record Stranger(String address, boolean claimsSameGroup, boolean isListed)
      implements GroupMessage, NoSerializationVerificationNeeded {}

  /** Makes the member tell its peers that it leaves, and stop. */
  record Stop(CompletableFuture<Void> done)
      implements GroupMessage, NoSerializationVerificationNeeded {}

  /**
   * @param faults receives an error that ends the member
   */
  static Behavior<GroupMessage> create(GroupProtocol protocol, Consumer<Throwable> faults) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(Signal.TICK, Roster.TICK);
      return Behaviors.receive((context, message) -> {
        try {
          protocol.on(message, (address, sent) -> send(context, address, sent));
        } catch (RuntimeException fault) {
          faults.accept(fault);
        }
        if (message instanceof Stop stop) {
          stop.done().complete(null);
          return Behaviors.stopped();
        }
        return Behaviors.same();
      });
    });
  }

  /** Sends by path, because a node that restarts at the same address has a new actor. */
  private static void send(ActorContext<?> context, String address, GroupMessage message) {
    String path = "akka://%s@%s/system/%s".formatted(context.getSystem().name(), address, NAME);
    Adapter.toClassic(context).actorSelection(path).tell(message, akka.actor.ActorRef.noSender());
  }
}
