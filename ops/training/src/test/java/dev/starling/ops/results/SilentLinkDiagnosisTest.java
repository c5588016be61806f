package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.NodeLink;
import dev.starling.summary.Problem;
import dev.starling.summary.TransportSummary;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs of 100 s whose final models differ. */
class SilentLinkDiagnosisTest {
  @ParameterizedTest(name = "{5}")
  @CsvSource({
    "silent, 40, 100, 10, true, silent to the end",
    "ok, 40, 99.5, 10, true, healed five pushes before the end",
    "ok, 80, 90, 10, false, healed a hundred pushes before the end",
    "ok, 3, 50, 0.1, false, a short silence in a run with little gossip",
    "closed, 40, 100, 10, false, the node has left"
  })
  void shouldBlameALinkUnlessItHealedInTime(
      String state, double seconds, double until, double gossipRate, boolean isBlamed, String why) {
    NodeLink link = new NodeLink("a", "b", NodeLink.TCP, 0.5, state, 1, seconds, until);

    assertThat(diagnose(gossipRate, link).isPresent()).as(why).isEqualTo(isBlamed);
  }

  @Test
  void shouldNameTheLinksAndTheDuration() {
    NodeLink out = new NodeLink("a", "b", NodeLink.TCP, 0.5, NodeLink.SILENT, 1, 40, 100.0);
    NodeLink back = out.with().from("b").to("a").silentSeconds(41).build();

    assertThat(diagnose(10, out, back, NodeLink.of("a", "c", NodeLink.TCP)).orElseThrow().cause())
        .isEqualTo("the links from b to a, a to b carried no models for up to 41.0 s of 100.0 s");
  }

  @Test
  void shouldNotBlameLinksThatAreQuietByConfiguration() {
    assertThat(diagnose(0, NodeLink.of("a", "b", NodeLink.TCP))).isEmpty();
  }

  private static Optional<Problem> diagnose(double gossipRate, NodeLink... links) {
    return SilentLinkDiagnosis.of(TransportSummary.of(List.of(links)), 100, gossipRate);
  }
}
