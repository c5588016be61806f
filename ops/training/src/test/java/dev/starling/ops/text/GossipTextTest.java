package dev.starling.ops.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.summary.ControlSummary;
import dev.starling.summary.GossipSummary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GossipTextTest {
  @Test
  void shouldNameBusyCoresInPlaceOfTheLink() {
    assertThat(text(LaneCounter.UPDATES_BANDWIDTH_BOUND, 70))
        .contains("busy cores", "waited for a core 70")
        .doesNotContain("bandwidth");
    assertThat(text(LaneCounter.UPDATES_LATENCY_BOUND, 70))
        .contains("busy cores")
        .doesNotContain("latency");
  }

  @Test
  void shouldNameTheLinkIfTheLanesHadTheirCores() {
    assertThat(text(LaneCounter.UPDATES_BANDWIDTH_BOUND, 10))
        .contains("bandwidth")
        .doesNotContain("cores");
  }

  @Test
  void shouldNotMentionBusyCoresIfNoModelWasLate() {
    assertThat(text(LaneCounter.UPDATES_CPU_BOUND, 70))
        .contains("save CPU time")
        .doesNotContain("cores");
  }

  @Test
  void shouldNameALostNodeIfItExplainsMostOfTheDelay() {
    CounterTotals late = totals(LaneCounter.UPDATES_LATENCY_BOUND, 10);

    assertThat(text(ControlSummary.of(late, 1, 0.6)))
        .contains("lost node")
        .doesNotContain("latency");
    assertThat(text(ControlSummary.of(late, 1, 0.1)))
        .contains("latency")
        .doesNotContain("lost node");
  }

  @Test
  void shouldNameBusyCoresIfOnlyWaitingKeptTheModelsFresh() {
    assertThat(text(LaneCounter.CONTROLLED_SLOWED, 70)).contains("busy cores");
    assertThat(text(LaneCounter.CONTROLLED_SLOWED, 10)).doesNotContain("cores");
  }

  @ParameterizedTest
  @CsvSource({"bandwidth, true", "latency, true", "none, false", "cpu, false", "peers, false"})
  void shouldSayThatLearnersWaitedForTheLinkOnlyIfItWasTheLimit(String limit, boolean isLink) {
    String text = text(new ControlSummary(8, 2, 0.5, 1, 1, 1, null, limit, true, 8.0, null));

    assertThat(text).contains("learners waited");
    assertThat(text.contains("the link")).as(text).isEqualTo(isLink);
  }

  private static String text(LaneCounter limit, long waitPercent) {
    return text(ControlSummary.of(totals(limit, waitPercent), 1, 0));
  }

  private static CounterTotals totals(LaneCounter limit, long waitPercent) {
    return CounterTotals.none()
        .add(LaneCounter.CONTROLLED_UPDATES, 10)
        .add(limit, 10)
        .add(LaneCounter.LINK_BYTES, 1)
        .add(LaneCounter.LANE_NS, 100)
        .add(LaneCounter.CORE_WAIT_NS, waitPercent);
  }

  private static String text(ControlSummary control) {
    FactList lines = new FactList();
    GossipText.add(
        new GossipSummary(1.0, null, null, 1, 1, 0, 0, 0, null, 1, null, null, null, control),
        null,
        lines);
    return lines.text();
  }
}
