package dev.starling.actor;

import akka.actor.typed.ActorRef;

/** The commands that a learner's actor accepts. */
public sealed interface LearnerMessage extends ControlMessage
    permits LearnerMessage.Start, LearnerMessage.Step, LearnerMessage.Stop, LearnerActor.Own {

  /**
   * Tells the learner to take its slot for a run. Resent until acknowledged, so a learner that
   * already has its slot only acknowledges again, and a node that has not prepared the run yet does
   * not reply.
   *
   * @param incarnation increases each time this learner takes a slot in the run
   * @param returns whether the learner has run before; if so, it resumes from its newest
   *     checkpoint, or else waits for the next push
   * @param updates the learner's last known update count, used if it waits for a push
   */
  record Start(
      String runId, int incarnation, boolean returns, long updates, ActorRef<LearnerEvent> replyTo)
      implements LearnerMessage {}

  /** Runs one mini-batch. Never leaves the lane. */
  enum Step implements LearnerMessage {
    INSTANCE
  }

  /** Tells the learner to save its state, release its slot and stop. */
  enum Stop implements LearnerMessage {
    INSTANCE
  }
}
