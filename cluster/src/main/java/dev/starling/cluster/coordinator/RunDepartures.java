package dev.starling.cluster.coordinator;

import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import java.util.BitSet;
import java.util.function.Function;

/**
 * Logs each departure of a node exactly once, and notifies the run's client. After a failover the
 * coordinator does not know the run time until a node reports it, so departures that it infers from
 * the backup wait for that. Used by the coordinator's thread.
 */
final class RunDepartures {
  private final RunState run;
  private final MembershipLog membershipLog;
  private final RunClock clock;

  /** The previous coordinator's backup, until the run time is known; otherwise null. */
  private RunBackup former;

  /** Indexes of the backup's nodes whose departure has been logged. */
  private final BitSet logged = new BitSet();

  RunDepartures(RunState run, MembershipLog membershipLog, RunClock clock) {
    this.run = run;
    this.membershipLog = membershipLog;
    this.clock = clock;
  }

  void takeOver(RunBackup record) {
    former = record;
  }

  /** Returns whether the run was taken over and no node has reported the run time yet. */
  boolean awaitsTime() {
    return former != null;
  }

  /** Logs the removal of a node that this coordinator had invited to the run. */
  void onGone(RunNode node, Membership.Absence absence, double nowSeconds, BitSet displaced) {
    int index = awaitsTime() ? former.nodes().indexOf(NodeAddress.text(node.address())) : -1;
    if (index < 0 || logged.get(index)) {
      add(node.name(), absence, nowSeconds, displaced);
    } else {
      // Log it now without a time: the next backup omits the node, and this coordinator may fail
      // too.
      addFormer(index, absence, Double.NaN);
    }
  }

  /**
   * Logs the pending departures, now that the run time is known.
   *
   * @param absences looks up a departure by node address
   */
  void onTimeKnown(Function<String, Membership.Absence> absences) {
    if (awaitsTime()) {
      BitSet absent = run.absentOf(former);
      absent.andNot(logged);
      for (int node : absent.stream().toArray()) {
        Membership.Absence absence = absences.apply(former.nodes().get(node));
        addFormer(node, absence, secondsOf(absence));
      }
      run.missAbsentOf(former, clock.nowSeconds());
      former = null;
    }
  }

  /** Fixes the set of nodes when the clocks stop. */
  void onEnding() {
    if (awaitsTime()) {
      run.settle(former);
    }
  }

  private double secondsOf(Membership.Absence absence) {
    boolean isLeaving = absence.isGraceful() && absence.removedNs() == Membership.NEVER;
    return isLeaving ? clock.nowSeconds() : clock.secondsAt(absence.removedNs());
  }

  private void addFormer(int node, Membership.Absence absence, double atSeconds) {
    logged.set(node);
    // A coordinator leaves together with its node's learners, so its last backup still places them
    // there.
    boolean isHandedOver = absence.isGraceful() && !run.isPinned();
    former.losses(node, isHandedOver, atSeconds).forEach(membershipLog.returns()::onLost);
    BitSet displaced = isHandedOver ? new BitSet() : former.learnersOn(node);
    add(former.names().get(node), absence, atSeconds, displaced);
  }

  private void add(String node, Membership.Absence absence, double atSeconds, BitSet displaced) {
    membershipLog
        .addDeparture(node, absence, clock::secondsAt, atSeconds, displaced)
        .map(RunEvent.Departed::new)
        .ifPresent(run::tell);
  }
}
