package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.RunEvent;

/**
 * Sends the events of a run to its client: the submitter, or whichever program attached last.
 * Delivery is at most once; events for a client that has exited are lost. Used by one thread.
 */
final class RunListener {
  private final MessageParts parts;
  private final int learners;
  private ActorRef<RunEvent> follower;

  /**
   * Creates the listener.
   *
   * @param parts sends messages whose size grows with {@code learners}
   */
  RunListener(ActorRef<RunEvent> submitter, MessageParts parts, int learners) {
    follower = submitter;
    this.parts = parts;
    this.learners = learners;
  }

  ActorRef<RunEvent> follower() {
    return follower;
  }

  /** Replaces the client, and notifies both. */
  void pass(String runId, ActorRef<RunEvent> next) {
    follower.tell(new RunEvent.Superseded(runId));
    follower = next;
    follower.tell(new RunEvent.Following(runId));
  }

  void tell(RunEvent event) {
    parts.tell(follower, event, learners);
  }
}
