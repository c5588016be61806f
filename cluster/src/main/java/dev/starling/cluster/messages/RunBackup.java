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
 * What a new coordinator needs to go on with a run whose clocks have started. Every node has a copy
 * and gives it to the new coordinator.
 *
 * @param sequence higher in each record of a run
 * @param secret that seals the run's frames, or none
 * @param submitter of the run, or who follows it instead
 * @param ending whether the clocks have been stopped
 * @param end why; of no meaning before
 * @param incarnations as which the learners are to be started next, where they are not there
 * @param lives as which they took their last slots
 * @param updates that they had made when they were last heard
 * @param accuracies of the learners when they were last scored; NaN of those who never were
 * @param scoredSeconds run time when that was
 * @param nodes that took part, by their addresses
 * @param homes for each learner the index of its node, or -1
 * @param names of these nodes
 * @param counted by each of these nodes, as it reported last
 * @param countedByGone by the nodes that have gone
 * @param membershipEvents who came and went
 * @param spared addresses of the nodes that get no learners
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
    int[] homes,
    List<String> names,
    List<CounterTotals> counted,
    CounterTotals countedByGone,
    MembershipEvents membershipEvents,
    List<String> spared)
    implements ControlMessage {
  /** Copies the lists. */
  public RunBackup {
    nodes = List.copyOf(nodes);
    names = List.copyOf(names);
    spared = List.copyOf(spared);
    counted = List.copyOf(counted);
  }

  /** Indices of the nodes whose addresses are not among {@code there}. */
  public BitSet nodesBeside(Set<String> there) {
    BitSet absent = new BitSet();
    IntStream.range(0, nodes.size())
        .filter(node -> !there.contains(nodes.get(node)))
        .forEach(absent::set);
    return absent;
  }

  /** Learners that lived on one of these nodes, or nowhere. */
  public IntStream learnersOnNoneBut(BitSet someNodes) {
    return IntStream.range(0, homes.length)
        .filter(learner -> homes[learner] < 0 || someNodes.get(homes[learner]));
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
   * What is known of the learners that lived on the node of that index, without those that were to
   * come by the plan of the run.
   *
   * @param isHandedOver whether they left it in good order
   * @param atSeconds run time when they were given up; NaN when nobody here saw it
   */
  public List<LearnerLoss> losses(int node, boolean isHandedOver, double atSeconds) {
    BitSet liveAtFirst = run.churn().liveAtFirst(homes.length);
    return learnersOn(node).stream()
        .filter(liveAtFirst::get)
        .mapToObj(learner -> loss(learner, node, isHandedOver, atSeconds))
        .toList();
  }

  /** Learners that lived on the node of that index. */
  public BitSet learnersOn(int node) {
    BitSet there = new BitSet();
    IntStream.range(0, homes.length).filter(learner -> homes[learner] == node).forEach(there::set);
    return there;
  }
}
