package dev.starling.cluster.churn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.membership.Membership;
import dev.starling.summary.NodeArrival;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

class ArrivalLogTest {
  private final MembershipLog membershipLog = new MembershipLog(MembershipEvents.NONE);

  @Test
  void shouldTellWhatANodeTookOverAndHowLongThatTook() {
    membershipLog.arrivals().add("d", 20, 21.5);
    move(3, "d", 26);
    move(4, "d", 36);
    move(5, "e", 40);
    assertThat(membershipLog.list().arrivals())
        .containsExactly(new NodeArrival("d", 20, 1.5, 2, 14.5));
  }

  @Test
  void shouldNotTakeForATakeoverWhatALossBroughtThere() {
    membershipLog.arrivals().add("d", 20, 21.5);
    membershipLog.returns().onLost(loss(3, false));
    membershipLog.onResumed("d", back(3), 30);
    membershipLog.addDeparture("a", Membership.Absence.UNSEEN, ns -> ns, 31, new BitSet());
    move(4, "d", 36);
    assertThat(membershipLog.list().arrivals())
        .extracting(NodeArrival::learners)
        .containsExactly(0);
  }

  @Test
  void shouldCountWhatItDoesNotKeep() {
    for (int i = 0; i <= ArrivalLog.MAX_KEPT; i++) {
      membershipLog.arrivals().add("d" + i, i, i);
    }
    membershipLog.arrivals().onMoved("d" + ArrivalLog.MAX_KEPT, 300);
    assertThat(membershipLog.list().arrivals())
        .hasSize(ArrivalLog.MAX_KEPT)
        .allMatch(each -> each.learners() == 0);
    assertThat(membershipLog.list().arrivalsNotKept()).isEqualTo(1);
    MembershipLog next = new MembershipLog(membershipLog.list());
    next.arrivals().add("e", 400, 401);
    assertThat(next.list().arrivalsNotKept()).as("of the coordinator after that").isEqualTo(2);
  }

  private void move(int learner, String to, double nowSeconds) {
    membershipLog.returns().onLost(loss(learner, true));
    membershipLog.onResumed(to, back(learner), nowSeconds);
  }

  private static LearnerLoss loss(int learner, boolean isHandedOver) {
    return new LearnerLoss(learner, "a", isHandedOver, 0, 70, 0.8, 19, 20);
  }

  private static ResumedLearner back(int learner) {
    return new ResumedLearner(learner, 1, 70, ModelOrigin.PUSH, 5, 0.79);
  }
}
