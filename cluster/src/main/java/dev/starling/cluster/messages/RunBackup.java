package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.churn.LearnerLoss;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.measure.CounterTotals;
import dev.starling.run.RunDescription;
import dev.starling.summary.RunEnd;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The state from which a new coordinator takes over a running run. Every node stores a copy.
 *
 * @param sequence increases with each backup of a run
 * @param secret the key that encrypts the run's frames, or none
 * @param submitter the current receiver of the run's events
 * @param ending whether the clocks have been stopped
 * @param end why they were stopped; meaningless unless {@code ending}
 * @param incarnations per learner, the incarnation with which it is started next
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
 */
public record RunBackup(
    long sequence,
    RunDescription run,
    RunSecret secret,
    ActorRef<RunEvent> submitter,
    boolean ending,
    RunEnd end,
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
    List<String> spared)
    implements ControlMessage {
  public RunBackup {
    nodes = List.copyOf(nodes);
    names = List.copyOf(names);
    spared = List.copyOf(spared);
    counted = List.copyOf(counted);
  }

  /** Returns the indexes of the nodes whose addresses are not in {@code present}. */
  public BitSet nodesBeside(Set<String> present) {
    BitSet absent = new BitSet();
    IntStream.range(0, nodes.size())
        .filter(node -> !present.contains(nodes.get(node)))
        .forEach(absent::set);
    return absent;
  }

  /** Returns the learners that were on one of {@code someNodes}, or on no node. */
  public IntStream learnersOnNoneBut(BitSet someNodes) {
    return IntStream.range(0, nodeByLearner.length)
        .filter(learner -> nodeByLearner[learner] < 0 || someNodes.get(nodeByLearner[learner]));
  }

  private LearnerLoss loss(int learner, int node, boolean isHandedOver, double atSeconds) {
    return new LearnerLoss(
        learner,
        names.get(node),
        isHandedOver,
        lives[learner],
        updates[learner],
        accuracies[learner],
        scoredSeconds[learner],
        atSeconds);
  }

  /**
   * Returns the last known state of a node's learners, except those that join by the churn plan.
   *
   * @param isHandedOver whether they left the node gracefully
   * @param atSeconds run time of the loss; NaN if this coordinator did not observe it
   */
  public List<LearnerLoss> losses(int node, boolean isHandedOver, double atSeconds) {
    BitSet liveAtFirst = run.churn().liveAtFirst(nodeByLearner.length);
    return learnersOn(node).stream()
        .filter(liveAtFirst::get)
        .mapToObj(learner -> loss(learner, node, isHandedOver, atSeconds))
        .toList();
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
