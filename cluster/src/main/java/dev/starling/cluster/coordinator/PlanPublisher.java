package dev.starling.cluster.coordinator;

import dev.starling.cluster.messages.NodePlan;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.run.RunDescription;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Sends each node of a run its plan, together with the backup. Used by the coordinator's thread.
 */
final class PlanPublisher {
  private final RunState run;
  private final RunClock clock;
  private final SyncSender syncs;
  private final LearnerMoves moves;

  /** The nodes whose final scores were lost on the way. */
  private final Set<RunNode> lackingResult = new HashSet<>();

  private final long firstRound;
  private long changedRound;
  private boolean hasChanges;

  /** The description of all rounds since {@link #describedRound}; null before the first. */
  private RunDescription described;

  private long describedRound;

  PlanPublisher(RunState run, RunClock clock, SyncSender syncs, LearnerMoves moves) {
    this.run = run;
    this.clock = clock;
    this.syncs = syncs;
    this.moves = moves;
    firstRound = syncs.nextRound();
  }

  /** Marks the plans as outdated, and returns whether they were up to date. */
  boolean invalidate() {
    boolean wasCurrent = !hasChanges;
    hasChanges = true;
    run.nodes().forEach(RunNode::disconnect);
    return wasCurrent;
  }

  /** Returns whether a state is about this run, and not about an earlier part with the same id. */
  boolean isAnswer(NodeState state) {
    return syncs.hasApplied(state, firstRound);
  }

  /** Returns whether a node knew of all changes when it sent this state. */
  boolean isCurrent(NodeState state) {
    return !hasChanges && syncs.hasApplied(state, changedRound);
  }

  void askForResult(RunNode node) {
    lackingResult.add(node);
  }

  void publish() {
    long round = syncs.nextRound();
    if (hasChanges) {
      hasChanges = false;
      changedRound = round;
    }
    if (!run.description().equals(described)) {
      described = run.description();
      describedRound = round;
    }
    RunBackup backup = run.record(clock.elapsedNs());
    int[] nodeByLearner = run.nodeByLearner();
    run.nodes()
        .forEach(node ->
            syncs.send(node.reporter(), descriptionFor(node), backup, planOf(node, nodeByLearner)));
  }

  private List<RunDescription> descriptionFor(RunNode node) {
    boolean isKnown =
        node.latest().filter(state -> syncs.hasApplied(state, describedRound)).isPresent();
    return isKnown ? List.of() : List.of(described);
  }

  private NodePlan planOf(RunNode node, int[] nodeByLearner) {
    BitSet hosted = run.learnerSlots().on(node);
    List<NodePlan.Incoming> incoming = moves.incoming(node);
    BitSet expected = (BitSet) hosted.clone();
    incoming.forEach(order -> expected.set(order.learner()));
    return new NodePlan(
        goalOf(node),
        run.routes(),
        nodeByLearner,
        hosted.toLongArray(),
        moves.outgoing(node).toLongArray(),
        incoming,
        run.churn().live().toLongArray(),
        run.churn().known().toLongArray(),
        run.churn().latestOf(expected),
        lackingResult.remove(node) && !node.isAtLeast(RunNode.State.ENDED),
        node.isLeaving() && moves.mayLeave(node));
  }

  private NodePlan.Goal goalOf(RunNode node) {
    if (node.isAtLeast(RunNode.State.RUNNING)) {
      return run.phase() == RunPhase.ENDING ? NodePlan.Goal.STOP : NodePlan.Goal.RUN;
    }
    boolean connects = run.phase() == RunPhase.CONNECTING || run.isRunning();
    return connects && node.isAtLeast(RunNode.State.PREPARED)
        ? NodePlan.Goal.CONNECT
        : NodePlan.Goal.LOAD;
  }
}
