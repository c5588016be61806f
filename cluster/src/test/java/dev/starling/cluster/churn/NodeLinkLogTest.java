package dev.starling.cluster.churn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.NodeLink;
import dev.starling.summary.TransportSummary;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeLinkLogTest {
  private final MembershipLog membershipLog = new MembershipLog(MembershipEvents.NONE);
  private final NodeLinkLog log = membershipLog.links();

  @Test
  void shouldTellEachChangeOnceAlsoAcrossAFailover() {
    assertThat(log.hear("a", List.of(healthy("b"), healthy("c")))).isEmpty();
    assertThat(log.hear("a", List.of(silent("b", 3), silent("c", 3))))
        .containsExactly(
            "the links from a to b, c are silent: no model arrives, although the control port"
                + " answers");

    NodeLinkLog next = new MembershipLog(membershipLog.list()).links();
    assertThat(next.hear("a", List.of(silent("b", 4), silent("c", 4)))).isEmpty();
    assertThat(next.hear("a", List.of(silent("b", 5).withState(NodeLink.OK), silent("c", 5))))
        .containsExactly(
            "the link from a to b works again, over TCP, after 5.0 s of silence in total");
  }

  @Test
  void shouldKeepOnlyTheSilencesOfADepartedNode() {
    log.hear("a", List.of(silent("b", 3), healthy("c")));
    log.onDeparture("a");

    assertThat(log.hear("a", List.of(healthy("b")))).isEmpty();
    assertThat(log.summary())
        .isEqualTo(
            new TransportSummary(
                1, 0, 0, List.of(silent("b", 3).withState(NodeLink.CLOSED), healthy("b"))));
  }

  @Test
  void shouldCountAllLinksAndListTheUnusualOnesFirst() {
    NodeLink overUdp = NodeLink.of("y", "a", NodeLink.UDP);
    NodeLink silent = silent("a", 3).withFrom("z");
    log.hear("a", IntStream.range(0, 500).mapToObj(peer -> healthy("n" + peer)).toList());
    log.hear("y", List.of(overUdp));
    log.hear("z", List.of(silent));

    assertThat(log.summary().tcpLinks()).isEqualTo(501);
    assertThat(log.summary().links()).hasSize(100).startsWith(silent, overUdp);
  }

  private static NodeLink healthy(String to) {
    return NodeLink.of("a", to, NodeLink.TCP);
  }

  private static NodeLink silent(String to, double seconds) {
    return new NodeLink("a", to, NodeLink.TCP, 0.5, NodeLink.SILENT, 1, seconds, 10 + seconds);
  }
}
