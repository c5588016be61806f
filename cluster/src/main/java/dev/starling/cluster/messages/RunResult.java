package dev.starling.cluster.messages;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.MeasuredWindow;
import dev.starling.measure.RunProgress;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.RunEnd;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The coordinator's result of a run. Scores are of each learner's own final model.
 *
 * @param end why it ended
 * @param seconds for which the clocks ran
 * @param progress the last one
 * @param window rates and staleness after the burn-in and before the first learner had finished
 * @param consensusRms of the models at the end
 * @param validation by ascending learner
 * @param test by ascending learner
 * @param nodes that took part to the end
 * @param homes for each learner the index of its node, or -1
 * @param membershipEvents joins and departures before the end
 */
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
    int[] homes,
    MembershipEvents membershipEvents)
    implements ControlMessage {

  public RunResult {
    nodes = List.copyOf(nodes);
    validation = List.copyOf(validation);
    test = List.copyOf(test);
  }

  /** Returns a copy with other scores and another consensus distance. */
  public RunResult scored(
      List<LearnerScore> newValidation, List<LearnerScore> newTest, double newConsensusRms) {
    return new RunResult(
        runId,
        end,
        seconds,
        progress,
        window,
        newConsensusRms,
        newValidation,
        newTest,
        nodes,
        homes,
        membershipEvents);
  }

  /** Returns a copy restricted to the given reachable nodes. */
  public RunResult on(Set<ActorRef<ReporterMessage>> there) {
    List<ActorRef<ReporterMessage>> left = nodes.stream().filter(there::contains).toList();
    int[] homesLeft =
        Arrays.stream(homes).map(home -> home < 0 ? home : left.indexOf(nodes.get(home))).toArray();
    return new RunResult(
        runId,
        end,
        seconds,
        progress,
        window,
        consensusRms,
        validation,
        test,
        left,
        homesLeft,
        membershipEvents);
  }

  /**
   * Returns the node that hosted a learner at the end.
   *
   * @return HOST:PORT; empty if the learner had no node or its node is this process
   */
  public Optional<String> homeOf(int learner) {
    return homes[learner] < 0
        ? Optional.empty()
        : Optional.of(nodes.get(homes[learner]).path().address())
            .filter(Address::hasGlobalScope)
            .map(NodeAddress::text);
  }

  /** Returns the nodes that left before the end. */
  public List<NodeDeparture> departures() {
    return membershipEvents.departures();
  }
}
