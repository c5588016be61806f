package dev.starling.cluster.membership;

import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Queries other nodes for their cluster members, one query at a time. Used by one actor, which
 * receives each answer as a message.
 */
final class MemberQuery<C> {
  private final ActorContext<C> context;
  private final Function<HostPort, Set<String>> nodesAround;
  private final Function<Answer, C> tell;
  private final Executor blocking;
  private boolean asking;

  /**
   * @param nodesAround returns the addresses of all nodes in the given node's cluster; throws
   *     {@link NodeException} if that node does not answer; may block
   * @param tell wraps an answer in a message for the actor of {@code context}
   */
  MemberQuery(
      ActorContext<C> context,
      Function<HostPort, Set<String>> nodesAround,
      Function<Answer, C> tell) {
    this.context = context;
    this.nodesAround = nodesAround;
    this.tell = tell;
    blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
  }

  boolean isAsking() {
    return asking;
  }

  /** Queries {@code node}. The actor must call {@link #end} when the answer arrives. */
  void ask(HostPort node) {
    asking = true;
    context.pipeToSelf(
        CompletableFuture.supplyAsync(() -> nodesAround.apply(node), blocking),
        (addresses, silent) -> tell.apply(new Answer(node, silent == null ? addresses : Set.of())));
  }

  /** Marks the pending query as answered, so that the next may start. */
  void end() {
    asking = false;
  }

  /**
   * A node's answer.
   *
   * @param addresses the members' addresses; empty if the node did not answer
   */
  record Answer(HostPort node, Set<String> addresses) {}
}
