package dev.starling.cluster.churn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.membership.Membership;
import dev.starling.summary.NodeDeparture;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DepartureLogTest {
  @Test
  void shouldTellWhenTheLastLearnerOfANodeWasLiveAgain() {
    DepartureLog departures = new DepartureLog(MembershipEvents.NONE);
    departures.add("a", absence("lost", 10, 16), DepartureLogTest::runSeconds, 22, learners(3, 5));
    assertThat(departures.onLive(3, ModelOrigin.CHECKPOINT, 23)).isEmpty();
    assertThat(departures.onLive(5, ModelOrigin.PUSH, 24.5))
        .containsExactly(new NodeDeparture("a", "lost", 22, 6, 6, 2.5, 2, 2, 1, 1, ""));
    assertThat(departures.onLive(5, ModelOrigin.PUSH, 30)).as("it has come back already").isEmpty();
  }

  @Test
  void shouldSayInALineEachThatANodeHasGoneAndThatItsLearnersAreBack() {
    NodeDeparture gone = new NodeDeparture("a", "lost", 22, 6, 6.1, Double.NaN, 2, 0, 0, 0, "");
    assertThat(gone.goneText())
        .isEqualTo(
            "node a was lost: detected after 6.0 s, removed after 6.1 s more; 2 learners"
                + " affected");
    NodeDeparture back = new NodeDeparture("a", "lost", 22, 6, 6.1, 2.5, 2, 2, 1, 1, "");
    assertThat(back.recoveryText())
        .isEqualTo(
            "the learners of node a recovered 2.5 s after it was removed"
                + " (1 from checkpoints, 1 from pushes of peers)");
    NodeDeparture unseen =
        new NodeDeparture("a", "lost", 22, Double.NaN, Double.NaN, Double.NaN, 1, 0, 0, 0, "");
    assertThat(unseen.goneText()).isEqualTo("node a was lost; 1 learner affected");
    NodeDeparture unfit = new NodeDeparture("b", "failed", 22, 0, 0, Double.NaN, 0, 0, 0, 0, "");
    assertThat(unfit.goneText()).isEqualTo("node b failed and left the run");
  }

  @Test
  void shouldKeepWhatTheCoordinatorBeforeHasRecorded() {
    MembershipLog before = new MembershipLog(MembershipEvents.NONE);
    before.addDeparture("a", absence("left", 1, 2), DepartureLogTest::runSeconds, 3, learners());
    MembershipLog after = new MembershipLog(before.list());
    after.addDeparture("b", absence("lost", 4, 5), DepartureLogTest::runSeconds, 6, learners(1));
    assertThat(after.list().departures()).extracting(NodeDeparture::node).containsExactly("a", "b");
  }

  @Test
  void shouldTellOfLearnersThatComeBackUnderTheCoordinatorThatFollows() {
    MembershipLog before = new MembershipLog(MembershipEvents.NONE);
    before.addDeparture(
        "a", absence("lost", 10, 16), DepartureLogTest::runSeconds, 22, learners(3, 5));
    before.departures().onLive(5, ModelOrigin.PUSH, 23);
    before.returns().onLost(new LearnerLoss(3, "a", false, 1, 40, 0.5, 9, 22));
    before.returns().onLost(new LearnerLoss(7, "b", true, 1, 40, 0.5, 9, 22));
    MembershipLog after = new MembershipLog(before.list());
    assertThat(after.departures().onLive(7, ModelOrigin.PUSH, 24)).isEmpty();
    assertThat(after.departures().onLive(3, ModelOrigin.CHECKPOINT, 24.5))
        .containsExactly(new NodeDeparture("a", "lost", 22, 6, 6, 2.5, 2, 2, 1, 1, ""));
  }

  @Test
  void shouldSayNothingOfADepartureOfWhichItDoesNotKnowAllLearners() {
    MembershipLog before = new MembershipLog(MembershipEvents.NONE);
    before.addDeparture(
        "a", absence("lost", 10, 16), DepartureLogTest::runSeconds, 22, learners(3, 5));
    before.returns().onLost(new LearnerLoss(3, "a", false, 1, 40, 0.5, 9, 22));
    MembershipLog after = new MembershipLog(before.list());
    assertThat(after.departures().onLive(3, ModelOrigin.PUSH, 24)).isEmpty();
    assertThat(after.list().departures()).isEqualTo(before.list().departures());
  }

  @Test
  void shouldCountWhatItDoesNotKeepAlsoForTheCoordinatorThatFollows() {
    MembershipLog before = new MembershipLog(MembershipEvents.NONE);
    for (int i = 0; i <= DepartureLog.MAX_KEPT; i++) {
      before.addDeparture(
          "a" + i, absence("left", 1, 2), DepartureLogTest::runSeconds, 3, learners());
    }
    MembershipLog after = new MembershipLog(before.list());
    after.addDeparture("b", absence("left", 4, 5), DepartureLogTest::runSeconds, 6, learners());
    assertThat(after.list().departures()).hasSize(DepartureLog.MAX_KEPT);
    assertThat(after.list().departuresNotKept()).isEqualTo(2);
  }

  private static Membership.Absence absence(
      String cause, long heardSeconds, long unreachableSeconds) {
    return new Membership.Absence(
        TimeUnit.SECONDS.toNanos(heardSeconds),
        TimeUnit.SECONDS.toNanos(unreachableSeconds),
        Membership.NEVER,
        cause,
        "");
  }

  private static BitSet learners(int... ids) {
    BitSet set = new BitSet();
    for (int id : ids) {
      set.set(id);
    }
    return set;
  }

  /** Of a run that began when the node's clock showed 0. */
  private static double runSeconds(long ns) {
    return ns / 1e9;
  }
}
