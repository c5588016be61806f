package dev.starling.cluster.coordinator;

import akka.actor.NoSerializationVerificationNeeded;
import dev.starling.cluster.messages.CoordinatorMessage;

/** A timer message from the coordinator to itself; it never leaves the JVM. */
sealed interface TimerMessage extends CoordinatorMessage, NoSerializationVerificationNeeded {
  String runId();

  /** Retries unconfirmed start messages. */
  record StartAgain(String runId) implements TimerMessage {}

  /** Applies the next event of the churn plan. */
  record Change(String runId) implements TimerMessage {}

  /** Publishes recent placement changes to the nodes. */
  record Publish(String runId) implements TimerMessage {}

  /** Ends a run at its time limit. */
  record TimeIsUp(String runId) implements TimerMessage {}

  /** Fails a run whose phase has timed out. */
  record TooSlow(String runId, String what) implements TimerMessage {}
}
