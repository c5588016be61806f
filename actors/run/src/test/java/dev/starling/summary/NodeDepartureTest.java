package dev.starling.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.run.ChurnPlan;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeDepartureTest {
  @Test
  void shouldCountEachSecondOfUndetectedLossesOnceAndOnlyWithinTheRun() {
    List<NodeDeparture> departures = List.of(silent(2, 5, 1), silent(1, 4, 1), silent(9, 12, 1));

    assertThat(UndetectedLoss.shareOf(departures, ChurnPlan.NONE, 10)).isEqualTo(0.5);
  }

  @Test
  void shouldNotCountANodeThatLeftGracefullyOrHadNoLearners() {
    NodeDeparture left = new NodeDeparture("a", "left", 5, 2, 1, 1, 1, 1, 0, 0, "");

    assertThat(UndetectedLoss.shareOf(List.of(left, silent(1, 4, 0)), ChurnPlan.NONE, 10)).isZero();
    assertThat(UndetectedLoss.shareOf(null, ChurnPlan.NONE, 10)).isZero();
  }

  @Test
  void shouldMentionNoRecoveryOfANodeWithoutLearners() {
    assertThat(silent(1, 4, 0).text())
        .isEqualTo("node a was lost: detected after 3.0 s, removed after 1.0 s more");
  }

  private static NodeDeparture silent(double from, double until, int learners) {
    return new NodeDeparture(
        "a", "lost", until + 1, until - from, 1, Double.NaN, learners, 0, 0, 0, "");
  }
}
