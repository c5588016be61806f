package dev.starling.cluster.churn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.membership.Membership;
import dev.starling.measure.NodeOutages;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

class OutageLogTest {
  private final MembershipLog membershipLog = new MembershipLog(MembershipEvents.NONE);

  @Test
  void shouldKeepTheLatestOfEachNodeThatHadAny() {
    membershipLog.outages().hear(new NodeOutages("a", 0, 0));
    membershipLog.outages().hear(new NodeOutages("b", 1, 0.4));
    membershipLog.outages().hear(new NodeOutages("b", 2, 1.2));
    assertThat(membershipLog.list().outages()).containsExactly(new NodeOutages("b", 2, 1.2));
    assertThat(membershipLog.list().outages().get(0).text())
        .isEqualTo("node b: 2 of its media driver, 1.2 s in all");
  }

  @Test
  void shouldCountANodeAnewThatComesBackUnderItsName() {
    membershipLog.outages().hear(new NodeOutages("a", 2, 3));
    membershipLog.addDeparture(
        "a", Membership.Absence.UNSEEN, OutageLogTest::runSeconds, 5, new BitSet());
    membershipLog.outages().hear(new NodeOutages("a", 1, 0.5));
    assertThat(membershipLog.list().outages())
        .containsExactly(new NodeOutages("a", 2, 3), new NodeOutages("a", 1, 0.5));
  }

  @Test
  void shouldGoOnWithWhatTheCoordinatorBeforeHadHeard() {
    membershipLog.outages().hear(new NodeOutages("a", 1, 0.4));
    MembershipLog next = new MembershipLog(membershipLog.list());
    next.outages().hear(new NodeOutages("a", 1, 0.9));
    assertThat(next.list().outages()).containsExactly(new NodeOutages("a", 1, 0.9));
  }

  @Test
  void shouldCountANodeAnewThatComesBackToTheNextCoordinator() {
    membershipLog.outages().hear(new NodeOutages("a", 2, 3));
    membershipLog.addDeparture(
        "a", Membership.Absence.UNSEEN, OutageLogTest::runSeconds, 5, new BitSet());
    MembershipLog next = new MembershipLog(membershipLog.list());
    next.outages().hear(new NodeOutages("a", 1, 0.5));
    assertThat(next.list().outages())
        .containsExactly(new NodeOutages("a", 2, 3), new NodeOutages("a", 1, 0.5));
  }

  @Test
  void shouldCountTheNodesThatAMessageDoesNotHold() {
    for (int i = 0; i <= OutageLog.MAX_KEPT; i++) {
      membershipLog.outages().hear(new NodeOutages("a" + i, 1, 0.1));
    }
    membershipLog.outages().hear(new NodeOutages("a" + OutageLog.MAX_KEPT, 2, 0.3));
    MembershipLog next = new MembershipLog(membershipLog.list());
    assertThat(next.list().outages()).hasSize(OutageLog.MAX_KEPT);
    assertThat(next.list().outagesNotKept()).as("one node, told of twice").isEqualTo(1);
  }

  /** Of a run that began when the node's clock showed 0. */
  private static double runSeconds(long ns) {
    return ns / 1e9;
  }
}
