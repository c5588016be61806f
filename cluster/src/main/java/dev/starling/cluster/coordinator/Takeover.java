package dev.starling.cluster.coordinator;

import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Rebuilds the placement of a running run for a new coordinator. The nodes' states say where the
 * learners are, and the backup says what is missing.
 */
record Takeover(RunState run, RunBackup backup, RunClock clock) {
  /**
   * Adopts the newest incarnation of each learner, from a slot or from a saved state. The next plan
   * discards all other copies.
   */
  void findLearners(LearnerMoves moves) {
    NodeState.Held[] newest = new NodeState.Held[run.size()];
    RunNode[] nodes = new RunNode[run.size()];
    for (RunNode node : run.nodes()) {
      for (NodeState.Held held : node.latest().map(NodeState::learners).orElse(List.of())) {
        int learner = held.learner();
        boolean hasState =
            held.status().hasSlot()
                || (held.status().isOutgoing() && !run.isPinned() && !backup.ending());
        if (hasState
            && (newest[learner] == null || held.incarnation() > newest[learner].incarnation())) {
          newest[learner] = held;
          nodes[learner] = node;
        }
      }
    }
    for (int learner = 0; learner < run.size(); learner++) {
      if (newest[learner] == null) {
        run.release(learner, clock.nowSeconds());
        continue;
      }
      nodes[learner].reach(RunNode.State.RUNNING);
      run.learnerSlots().learnerSlot(learner, nodes[learner]);
      run.learnerSlots().noteLife(learner, newest[learner].incarnation());
      run.stageAffinity().keep(learner, nodes[learner]);
      if (newest[learner].status().isOutgoing()) {
        run.learnerSlots().noteUpdates(learner, newest[learner].updates());
        run.handOver(learner, clock.nowSeconds());
        moves.keepSource(learner, nodes[learner]);
      }
    }
  }

  /**
   * Logs the backup's nodes that have gone, and the loss of their learners. Call after {@link
   * #findLearners}.
   *
   * @param absences looks up a departure by node address
   */
  void logDepartures(Function<String, Membership.Absence> absences) {
    Set<String> present =
        run.nodes().stream()
            .map(node -> NodeAddress.text(node.address()))
            .collect(Collectors.toSet());
    BitSet missing = new BitSet();
    run.learnerSlots().missing().forEach(missing::set);
    for (int node = 0; node < backup.nodes().size(); node++) {
      String address = backup.nodes().get(node);
      Membership.Absence absence = absences.apply(address);
      boolean isLeaving = absence.isGraceful() && absence.removedNs() == Membership.NEVER;
      double atSeconds = isLeaving ? clock.nowSeconds() : clock.secondsAt(absence.removedNs());
      // The learners of a node that leaves have written their checkpoints.
      boolean isHandedOver = absence.isGraceful() && !run.isPinned();
      BitSet displaced = backup.learnersOn(node);
      displaced.and(missing);
      displaced.stream()
          .filter(run::beginsAtOnce)
          .forEach(learner ->
              run.membershipLog().returns().onLost(backup.loss(learner, isHandedOver, atSeconds)));
      if (!present.contains(address)) {
        run.description()
            .data()
            .placement()
            .of(backup.names().get(node))
            .ifPresent(share -> displaced.set(share.first(), share.first() + share.learners()));
        displaced.and(missing);
        run.statistics().giveUp(address);
        run.membershipLog()
            .addDeparture(
                backup.names().get(node),
                absence,
                clock::secondsAt,
                atSeconds,
                isHandedOver ? new BitSet() : displaced)
            .map(RunEvent.Departed::new)
            .ifPresent(run::tell);
      }
    }
  }
}
