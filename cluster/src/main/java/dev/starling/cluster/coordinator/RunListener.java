package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.RunEvent;

/**
 * Sends the events of a run to the program that submitted it, or to the one that has followed it
 * since. Nobody checks whether that program still runs: events to one that has ended are lost. Used
 * by one thread.
 */
final class RunListener {
  private final MessageParts parts;
  private final int learners;
  private ActorRef<RunEvent> follower;
  private RunEvent told;

  /**
   * @param parts sends what grows with the learners
   * @param learners of the run
   */
  RunListener(ActorRef<RunEvent> submitter, MessageParts parts, int learners) {
    follower = submitter;
    this.parts = parts;
    this.learners = learners;
  }

  ActorRef<RunEvent> follower() {
    return follower;
  }

  /** Somebody else hears of the run from now on, and the one before no more. */
  void pass(String runId, ActorRef<RunEvent> next) {
    follower.tell(new RunEvent.Superseded(runId));
    follower = next;
    follower.tell(new RunEvent.Following(runId));
  }

  void tell(RunEvent event) {
    told = event;
    parts.tell(follower, event, learners);
  }

  /** What was told last; null before the first word. */
  RunEvent told() {
    return told;
  }
}
