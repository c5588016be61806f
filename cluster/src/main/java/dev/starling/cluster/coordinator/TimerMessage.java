package dev.starling.cluster.coordinator;

import akka.actor.NoSerializationVerificationNeeded;
import dev.starling.cluster.messages.CoordinatorMessage;

/** What the coordinator of a run sends itself by timer; it never leaves the JVM. */
sealed interface TimerMessage extends CoordinatorMessage, NoSerializationVerificationNeeded {
  String runId();

  /** Learners that have not answered are asked again. */
  record StartAgain(String runId) implements TimerMessage {}

  /** Learners come, go or change their speed by plan. */
  record Change(String runId) implements TimerMessage {}

  /** The nodes are told of what has changed of late. */
  record Publish(String runId) implements TimerMessage {}

  /** The run has taken the seconds that it was given. */
  record TimeIsUp(String runId) implements TimerMessage {}

  /** A phase has taken longer than any may. */
  record TooSlow(String runId, String what) implements TimerMessage {}
}
