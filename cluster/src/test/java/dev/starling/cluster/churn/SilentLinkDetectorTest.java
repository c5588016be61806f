package dev.starling.cluster.churn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.cluster.aeron.LinkStatus;
import dev.starling.cluster.aeron.LinkTransport;
import dev.starling.cluster.aeron.Route;
import dev.starling.measure.NodeLink;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node a watches its link to b, in ticks of 250 ms. */
class SilentLinkDetectorTest {
  private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long NOTICED_NS = TimeUnit.SECONDS.toNanos(3);

  private final List<String> warnings = new ArrayList<>();
  private final SilentLinkDetector detector = new SilentLinkDetector("a", 0, warnings::add);
  private Route peer = route(1);
  private LinkTransport transport = LinkTransport.TCP;
  private long nowNs;
  private long acknowledgedNs;
  private int silences;
  private long silentNs;

  private enum Passes {
    ALL,
    CONTROL,
    NOTHING
  }

  @Test
  void shouldReportTheTransportOfAHealthyLink() {
    pass(Passes.ALL, 10);

    assertThat(detector.links())
        .containsExactly(NodeLink.of("a", "b", NodeLink.TCP).withRoundTripMs(2.0));
    assertThat(warnings).isEmpty();
  }

  @Test
  void shouldWarnOnceOfASilenceAndOnceOfItsEnd() {
    pass(Passes.ALL, 5);
    pass(Passes.CONTROL, 10);

    assertThat(link().state()).isEqualTo(NodeLink.SILENT);
    assertThat(link().silentSeconds()).isEqualTo(10);
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("the link from a to b is silent", "UDP port 25521 of node b (10.0.0.2)");

    transport = LinkTransport.UDP;
    pass(Passes.ALL, 5);

    assertThat(link())
        .isEqualTo(new NodeLink("a", "b", NodeLink.UDP, 2.0, NodeLink.OK, 1, 10, 15.25));
    assertThat(warnings)
        .hasSize(2)
        .endsWith("the link from a to b works again, over UDP, after 10.0 s of silence in total");
  }

  @Test
  void shouldReportASilenceThatBeganAndEndedBetweenTwoUpdates() {
    pass(Passes.ALL, 5);
    silences = 1;
    silentNs = NOTICED_NS;
    pass(Passes.ALL, 1);

    assertThat(link().silences()).isEqualTo(1);
    assertThat(link().silentSeconds()).isEqualTo(3);
    assertThat(warnings).singleElement().asString().contains("works again");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void shouldNotBlameTheLinkForAPeerThatIsCutOffAndReturns(int ticksSinceMessage) {
    pass(Passes.ALL, 5 + ticksSinceMessage * 0.25);
    pass(Passes.NOTHING, 6);
    // The data plane reconnects later than the control plane.
    pass(Passes.CONTROL, 2);
    pass(Passes.ALL, 5);

    assertThat(silences).isEqualTo(1);
    assertThat(link().hasBeenSilent()).isFalse();
    assertThat(warnings).isEmpty();
  }

  @Test
  void shouldBlameTheLinkOnlyFromTheReturnOfThePeer() {
    pass(Passes.ALL, 5);
    pass(Passes.NOTHING, 20);
    pass(Passes.CONTROL, 10);

    assertThat(link().state()).isEqualTo(NodeLink.SILENT);
    assertThat(link().silentSeconds()).isCloseTo(10, within(1.0));
  }

  @Test
  void shouldRaiseNoAlarmAfterItsOwnPause() {
    pass(Passes.ALL, 5);
    nowNs += 2 * NOTICED_NS;
    silences = 1;
    silentNs = 2 * NOTICED_NS;
    detector.hear("b", nowNs);
    pass(Passes.ALL, 5);

    assertThat(link().hasBeenSilent()).isFalse();
  }

  @Test
  void shouldIgnoreTheSilencesOfEarlierRuns() {
    silences = 3;
    silentNs = 5 * NOTICED_NS;
    pass(Passes.ALL, 5);

    assertThat(link().hasBeenSilent()).isFalse();
  }

  @Test
  void shouldKeepTheSilencesOfAPeerThatLeavesAndRejoins() {
    pass(Passes.ALL, 5);
    pass(Passes.CONTROL, 4);
    detector.update(List.of(), nowNs);
    assertThat(link().state()).isEqualTo(NodeLink.CLOSED);

    peer = route(2);
    silences = 0;
    silentNs = 0;
    pass(Passes.ALL, 5);

    assertThat(link().state()).isEqualTo(NodeLink.OK);
    assertThat(link().silentSeconds()).isEqualTo(4);
    assertThat(warnings).hasSize(1);
  }

  @Test
  void shouldForgetAHealthyLinkToAPeerThatHasLeft() {
    pass(Passes.ALL, 5);
    detector.update(List.of(), nowNs);

    assertThat(detector.links()).isEmpty();
  }

  /** Lets time pass, with the data plane's accounting and one control message per second. */
  private void pass(Passes passes, double seconds) {
    for (int tick = 0; tick < seconds * 4; tick++) {
      nowNs += TICK_NS;
      acknowledgedNs = passes == Passes.ALL ? nowNs : acknowledgedNs;
      long quietNs = nowNs - acknowledgedNs;
      if (quietNs == NOTICED_NS) {
        silences++;
        silentNs += quietNs;
      } else if (quietNs > NOTICED_NS) {
        silentNs += TICK_NS;
      }
      if (passes != Passes.NOTHING && nowNs % (4 * TICK_NS) == 0) {
        detector.hear("b", nowNs);
      }
      boolean isSilent = quietNs >= NOTICED_NS;
      detector.update(
          List.of(new LinkStatus(peer, transport, 2_000_000, isSilent, silences, silentNs)), nowNs);
    }
  }

  private NodeLink link() {
    assertThat(detector.links()).hasSize(1);
    return detector.links().get(0);
  }

  private static Route route(int streamBase) {
    return new Route("b", "10.0.0.2", "", 25_521, streamBase, 1);
  }
}
