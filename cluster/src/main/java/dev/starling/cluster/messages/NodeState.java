package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.measure.NodeStrength;
import dev.starling.learning.stage.StageLoad;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * All that the coordinator needs to know of one node. Sent in reply to each {@link
 * ReporterMessage.Sync} and after each change. A state replaces every earlier one, so any of them
 * may be lost. The lists of single values are empty until the value exists.
 *
 * @param sequence increases with each state of the node
 * @param term the term of the last sync that the node has applied
 * @param applied the sequence number of that sync
 * @param localSamples the number of suitable samples in the node's own data; -1 if not counted
 * @param elapsedNs the node's run time; -1 before its clocks have started
 * @param isConnected whether the streams of the last plan are open
 * @param hasEnded whether the node has sent its final scores
 * @param isLeaving whether the node wants to hand its learners over and leave
 */
@RecordBuilder
public record NodeState(
    ActorRef<ReporterMessage> reporter,
    String node,
    long sequence,
    long term,
    long applied,
    int localSamples,
    List<Prepared> prepared,
    List<Failure> failure,
    long elapsedNs,
    boolean isConnected,
    boolean hasEnded,
    boolean isLeaving,
    List<Held> learners)
    implements CoordinatorMessage {
  /**
   * The node has loaded the data and can host learners.
   *
   * @param strength measured only to place stages or to exclude slow nodes
   * @param loads by stage; empty without pipeline parallelism
   */
  public record Prepared(Route route, NodeStrength strength, List<StageLoad> loads) {}

  /**
   * The node or one of its learners has failed.
   *
   * @param cause one line for other machines; never the raw message of an exception, unless the
   *     node was started with full errors
   * @param isOfCode whether the run's own code has failed, which leaves the node and its models
   *     usable
   */
  public record Failure(String cause, FaultKind kind, boolean isOfCode) {
    public Failure(String cause, FaultKind kind) {
      this(cause, kind, false);
    }
  }

  /**
   * A learner on the node. A learner that returns to the node that keeps its state is listed twice.
   *
   * @param updates its update count when it took or left its slot
   */
  public record Held(int learner, int incarnation, Status status, long updates) {}

  /** The stages of a learner's stay on a node, in order. */
  public enum Status {
    /** The node reads the learner's rows. */
    LOADING,
    /** The rows do not fit the heap. The node fails if it is told to start the learner anyway. */
    NO_ROOM,
    /** The learner waits for its incarnation or its state. */
    LOADED,
    STARTING,
    /** The learner has its slot. */
    STARTED,
    /** The learner has its slot, and has made its last update. */
    FINISHED,
    SAVING,
    /** The learner has stopped, and the node keeps its state. */
    SAVED;

    public boolean hasSlot() {
      return this == STARTED || this == FINISHED;
    }

    public boolean isOutgoing() {
      return this == SAVING || this == SAVED;
    }
  }

  /** Returns a copy whose run time has advanced, if the clocks have started. */
  public NodeState laterBy(long ns) {
    return elapsedNs < 0 ? this : NodeStateBuilder.builder(this).elapsedNs(elapsedNs + ns).build();
  }
}
