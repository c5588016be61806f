package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.measure.RunProgress;
import dev.starling.summary.NodeArrival;
import dev.starling.summary.NodeDeparture;

/**
 * An event for the client of a run. The client receives either one refusal, or progress and
 * membership events followed by a final event.
 */
public sealed interface RunEvent extends ControlMessage {

  /** Returns whether no further event follows. */
  default boolean isLast() {
    return this instanceof Refused
        || this instanceof Unknown
        || this instanceof Superseded
        || this instanceof Finished
        || this instanceof Failed;
  }

  /**
   * The run cannot start.
   *
   * @param cause one line
   */
  record Refused(String cause, FaultKind kind) implements RunEvent {
    public Refused(String cause) {
      this(cause, FaultKind.OTHER);
    }
  }

  /**
   * The run waits for its turn; sent once per second.
   *
   * @param place 1 if it is the next
   * @param current the run in progress
   * @param isReady whether the nodes need nothing more from the submitter
   */
  record Queued(int place, QueuedRun current, boolean isReady) implements RunEvent {}

  /** The first event for a client that attaches to a run that has not ended. */
  record Following(String runId) implements RunEvent {}

  /** The requested run is not in progress, and the cluster does not have its results. */
  record Unknown(String runId) implements RunEvent {}

  /** The run continues, and another client receives its events. */
  record Superseded(String runId) implements RunEvent {}

  /**
   * A node is reading data.
   *
   * @param share the completed fraction of its current pass; 0 if unknown
   * @param isReceiving whether the node is still downloading the data
   */
  record Loading(String node, double share, boolean isReceiving) implements RunEvent {}

  /** All learners have their slots and the clocks have started. */
  record Begun(int nodes, int learners) implements RunEvent {}

  /** A node waits for a slow batch, which delays the progress; sent once per second. */
  record Delayed(String node) implements RunEvent {}

  /** The current state of the run. */
  record Progressed(RunProgress progress) implements RunEvent {}

  /**
   * The clocks have stopped, and the final evaluation is in progress.
   *
   * @param share the completed fraction, in [0, 1]
   */
  record Scoring(double share) implements RunEvent {}

  /** A change of membership, of placement, or of the links between nodes. */
  sealed interface MembershipChange extends RunEvent {
    /** Describes the change in one line. */
    String text();

    /** Returns the run time of the change; NaN if unknown. */
    double atSeconds();
  }

  /**
   * A notice, as of a stage that is placed, a node that is to leave, or a worker that is replaced.
   */
  record Placed(String text, double atSeconds) implements MembershipChange {}

  /** Links of a node have fallen silent, or work again. */
  record LinkChanged(String text, double atSeconds) implements MembershipChange {}

  /** A node has left or was downed. */
  record Departed(NodeDeparture node) implements MembershipChange {
    @Override
    public String text() {
      return node.goneText();
    }

    @Override
    public double atSeconds() {
      return node.atSeconds();
    }
  }

  /** All learners of a departed node have recovered. */
  record Recovered(NodeDeparture node) implements MembershipChange {
    @Override
    public String text() {
      return node.recoveryText();
    }

    @Override
    public double atSeconds() {
      return node.atSeconds() + node.recoverySeconds();
    }
  }

  /** A node that joined during the run has started training. */
  record Arrived(NodeArrival node) implements MembershipChange {
    @Override
    public String text() {
      return node.text();
    }

    @Override
    public double atSeconds() {
      return node.atSeconds() + node.beginSeconds();
    }
  }

  record Finished(RunResult result) implements RunEvent {}

  /** The run has failed; {@code cause} is one line. */
  record Failed(String cause, FaultKind kind) implements RunEvent {
    public Failed(String cause) {
      this(cause, FaultKind.OTHER);
    }
  }

  /**
   * Names the coordinator, once per second and before the final event. The client sends it the
   * receipt for that event, and requests to stop. Listeners do not see this event.
   */
  record Contact(ActorRef<CoordinatorMessage> coordinator) implements RunEvent {}
}
