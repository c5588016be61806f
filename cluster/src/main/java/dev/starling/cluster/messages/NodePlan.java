package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.lane.LearnerChange;
import java.util.List;

/**
 * All that the coordinator wants of one node. A plan replaces every earlier one, so any of them may
 * be lost. The node discards each learner and each saved state that the plan does not name. Sets of
 * learners have the form of {@link java.util.BitSet#toLongArray}.
 *
 * @param routes the nodes to which streams are opened
 * @param nodeByLearner per learner, the index of its node in {@code routes}, or -1
 * @param hosted the learners that run on this node
 * @param outgoing the learners that this node stops, and whose state it keeps for their next node
 * @param incoming the learners that come to this node
 * @param live the learners of the run that have a slot and are present by the churn plan
 * @param known the learners that peers believe to be live
 * @param churn the latest change of speed, and then of presence, of each learner that this node
 *     hosts or gets
 * @param repeatsResult whether the node's final scores were lost
 * @param leaves whether the node leaves the cluster now
 */
public record NodePlan(
    Goal goal,
    List<Route> routes,
    int[] nodeByLearner,
    long[] hosted,
    long[] outgoing,
    List<Incoming> incoming,
    long[] live,
    long[] known,
    List<Churn> churn,
    boolean repeatsResult,
    boolean leaves) {
  /** How far the node advances; each goal includes the ones before. */
  public enum Goal {
    LOAD,
    CONNECT,
    RUN,
    STOP;

    public boolean includes(Goal other) {
      return compareTo(other) >= 0;
    }
  }

  /**
   * A learner for which the node loads the rows.
   *
   * @param incarnation the incarnation to start; {@link #NOT_YET} while the learner still runs
   *     elsewhere
   * @param returns whether the learner has run before
   * @param updates its last known update count
   * @param source the node that keeps its state; empty without one
   */
  public record Incoming(
      int learner,
      int incarnation,
      boolean returns,
      long updates,
      List<ActorRef<ReporterMessage>> source) {
    public static final int NOT_YET = -1;
  }

  /** A change with its index in the churn plan, by which a node applies it only once. */
  public record Churn(int event, LearnerChange change) {}
}
