package dev.starling.cluster.messages;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.MeasuredWindow;
import dev.starling.measure.RunProgress;
import dev.starling.summary.RunEnd;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The coordinator's result of a run. Scores are of each learner's own final model.
 *
 * @param seconds run time
 * @param progress the final progress
 * @param window the steady-state part of the run
 * @param consensusRms consensus distance of the final models
 * @param validation validation scores by ascending learner id
 * @param test test scores by ascending learner id
 * @param nodes the nodes that remained at the end
 * @param nodeByLearner per learner, the index of its node, or -1
 * @param membershipEvents joins and departures before the end
 * @param stoppedBy who has stopped the run; empty unless that was somebody other than the owner
 * @param failure the first failure of the run's code, with its node; empty without one
 */
@RecordBuilder
public record RunResult(
    String runId,
    RunEnd end,
    double seconds,
    RunProgress progress,
    MeasuredWindow window,
    double consensusRms,
    List<LearnerScore> validation,
    List<LearnerScore> test,
    List<ActorRef<ReporterMessage>> nodes,
    int[] nodeByLearner,
    MembershipEvents membershipEvents,
    String stoppedBy,
    String failure)
    implements ControlMessage {

  public RunResult {
    nodes = List.copyOf(nodes);
    validation = List.copyOf(validation);
    test = List.copyOf(test);
  }

  /** Returns a copy with other scores and another consensus distance. */
  public RunResult scored(
      List<LearnerScore> newValidation, List<LearnerScore> newTest, double newConsensusRms) {
    return RunResultBuilder.builder(this)
        .consensusRms(newConsensusRms)
        .validation(newValidation)
        .test(newTest)
        .build();
  }

  /** Returns whether any learner is on one of the nodes. */
  public boolean hasModels() {
    return Arrays.stream(nodeByLearner).anyMatch(node -> node >= 0);
  }

  /** Returns whether any learner is on the node with this index; false for -1. */
  public boolean hasModelsOn(int index) {
    return index >= 0 && Arrays.stream(nodeByLearner).anyMatch(node -> node == index);
  }

  /** Returns a copy restricted to the given reachable nodes. */
  public RunResult on(Set<ActorRef<ReporterMessage>> reachable) {
    List<ActorRef<ReporterMessage>> remaining = nodes.stream().filter(reachable::contains).toList();
    int[] remainingPlacement =
        Arrays.stream(nodeByLearner)
            .map(home -> home < 0 ? home : remaining.indexOf(nodes.get(home)))
            .toArray();
    return RunResultBuilder.builder(this)
        .nodes(remaining)
        .nodeByLearner(remainingPlacement)
        .build();
  }

  /**
   * Returns the node that hosted a learner at the end.
   *
   * @return HOST:PORT; empty if the learner had no node or its node is this process
   */
  public Optional<String> hostOf(int learner) {
    return nodeByLearner[learner] < 0
        ? Optional.empty()
        : Optional.of(nodes.get(nodeByLearner[learner]).path().address())
            .filter(Address::hasGlobalScope)
            .map(NodeAddress::text);
  }
}
