package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.churn.LearnerLoss;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.CounterTotals;
import dev.starling.summary.RunEnd;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The state from which a new coordinator takes over a run. Every node stores a copy.
 *
 * @param elapsedNs the run time; -1 before the clocks have started
 * @param secret the key that encrypts the run's frames, or none
 * @param submitter the current receiver of the run's events
 * @param isEndRequested whether the clocks are to stop once no learner is moving
 * @param ending whether the clocks have been stopped
 * @param end why they stop; meaningless unless {@code isEndRequested}
 * @param failure the first failure of the run's code; empty without one
 * @param incarnations per learner, the first incarnation that has not been used
 * @param lives per learner, the incarnation with which it last took a slot
 * @param updates per learner, the updates in its last report
 * @param accuracies per learner, the accuracy at its last evaluation; NaN without one
 * @param scoredSeconds per learner, the run time of that evaluation
 * @param nodes addresses of the run's nodes
 * @param nodeByLearner per learner, the index of its node, or -1
 * @param names node names, parallel to {@code nodes}
 * @param counted last reported totals, parallel to {@code nodes}
 * @param countedByGone totals of the departed nodes
 * @param spared addresses of the slow nodes that get no learners
 * @param anneal the end of a plateau schedule once it has been decided, which all learners follow
 */
public record RunBackup(
    long elapsedNs,
    RunSecret secret,
    ActorRef<RunEvent> submitter,
    boolean isEndRequested,
    boolean ending,
    RunEnd end,
    String failure,
    int[] incarnations,
    int[] lives,
    long[] updates,
    float[] accuracies,
    float[] scoredSeconds,
    List<String> nodes,
    int[] nodeByLearner,
    List<String> names,
    List<CounterTotals> counted,
    CounterTotals countedByGone,
    MembershipEvents membershipEvents,
    List<String> spared,
    Anneal anneal)
    implements ControlMessage {
  public RunBackup {
    nodes = List.copyOf(nodes);
    names = List.copyOf(names);
    spared = List.copyOf(spared);
    counted = List.copyOf(counted);
  }

  /**
   * Returns the last known state of a learner that had a node.
   *
   * @param isHandedOver whether it left the node gracefully
   * @param atSeconds run time of the loss; NaN if unknown
   */
  public LearnerLoss loss(int learner, boolean isHandedOver, double atSeconds) {
    return new LearnerLoss(
        learner,
        names.get(nodeByLearner[learner]),
        isHandedOver,
        lives[learner],
        updates[learner],
        accuracies[learner],
        scoredSeconds[learner],
        atSeconds);
  }

  /** Returns the learners that were on the node with this index. */
  public BitSet learnersOn(int node) {
    BitSet present = new BitSet();
    IntStream.range(0, nodeByLearner.length)
        .filter(learner -> nodeByLearner[learner] == node)
        .forEach(present::set);
    return present;
  }
}
