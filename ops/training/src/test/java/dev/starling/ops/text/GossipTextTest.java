package dev.starling.ops.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.summary.ControlSummary;
import dev.starling.summary.GossipSummary;
import org.junit.jupiter.api.Test;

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

  private static String text(LaneCounter limit, long waitPercent) {
    CounterTotals totals =
        CounterTotals.none()
            .add(LaneCounter.CONTROLLED_UPDATES, 10)
            .add(limit, 10)
            .add(LaneCounter.LINK_BYTES, 1)
            .add(LaneCounter.LANE_NS, 100)
            .add(LaneCounter.CORE_WAIT_NS, waitPercent);
    SummaryLines lines = new SummaryLines();
    GossipText.add(
        new GossipSummary(
            1.0,
            null,
            null,
            1,
            1,
            0,
            0,
            0,
            null,
            1,
            null,
            null,
            null,
            ControlSummary.of(totals, 1)),
        null,
        lines);
    return lines.text(true);
  }
}
