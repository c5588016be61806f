package dev.starling.cluster.coordinator;

import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import java.util.BitSet;
import java.util.function.Function;

/**
 * Books each node that goes in mid-run once, and tells who follows the run. A coordinator that has
 * taken over cannot date anything until a node has told it the time of the run, so nodes of the
 * former coordinator's record that it never saw wait for that. Used by the coordinator's thread.
 */
final class RunDepartures {
  private final RunState run;
  private final MembershipLog book;
  private final RunClock clock;

  /** Of the former coordinator, until the time of the run is known; else null. */
  private RunBackup former;

  /** Indices of its nodes whose departure has been told. */
  private final BitSet booked = new BitSet();

  RunDepartures(RunState run, MembershipLog book, RunClock clock) {
    this.run = run;
    this.book = book;
    this.clock = clock;
  }

  void takeOver(RunBackup record) {
    former = record;
  }

  /** Whether the run was taken over, and no node has told its time yet. */
  boolean awaitsTime() {
    return former != null;
  }

  /** A node that this coordinator had asked to take part has been removed from the run. */
  void onGone(RunNode node, Membership.Absence absence, double nowSeconds, BitSet homeless) {
    int index = awaitsTime() ? former.nodes().indexOf(NodeAddress.text(node.address())) : -1;
    if (index < 0 || booked.get(index)) {
      add(node.name(), absence, nowSeconds, homeless);
    } else {
      // Undated rather than late: the next record is without the node, and this coordinator may go
      // too.
      addFormer(index, absence, Double.NaN);
    }
  }

  /**
   * The clock has the time of the run.
   *
   * @param absences of nodes, by their addresses
   */
  void onTimeKnown(Function<String, Membership.Absence> absences) {
    if (awaitsTime()) {
      BitSet absent = run.absentOf(former);
      absent.andNot(booked);
      for (int node : absent.stream().toArray()) {
        Membership.Absence absence = absences.apply(former.nodes().get(node));
        addFormer(node, absence, secondsOf(absence));
      }
      run.missAbsentOf(former, clock.nowSeconds());
      former = null;
    }
  }

  /** The clocks stop: nobody is let in any more. */
  void onEnding() {
    if (awaitsTime()) {
      run.settle(former);
    }
  }

  private double secondsOf(Membership.Absence absence) {
    boolean isLeaving = absence.isInGoodOrder() && absence.removedNs() == Membership.NEVER;
    return isLeaving ? clock.nowSeconds() : clock.secondsAt(absence.removedNs());
  }

  private void addFormer(int node, Membership.Absence absence, double atSeconds) {
    booked.set(node);
    // A coordinator leaves together with its node's learners, so its last record still has them
    // there.
    boolean isHandedOver = absence.isInGoodOrder() && !run.isPinned();
    former.losses(node, isHandedOver, atSeconds).forEach(book.returns()::onLost);
    BitSet homeless = isHandedOver ? new BitSet() : former.learnersOn(node);
    add(former.names().get(node), absence, atSeconds, homeless);
  }

  private void add(String node, Membership.Absence absence, double atSeconds, BitSet homeless) {
    book.addDeparture(node, absence, clock::secondsAt, atSeconds, homeless)
        .map(RunEvent.Departed::new)
        .ifPresent(run::tell);
  }
}
