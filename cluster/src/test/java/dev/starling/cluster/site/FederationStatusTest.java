package dev.starling.cluster.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteProgress;
import dev.starling.measure.RunProgress;
import dev.starling.site.Answer;
import dev.starling.site.SiteGauges;
import dev.starling.site.SiteState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FederationStatusTest {
  private static SiteState training(boolean hasDiverged) {
    return new SiteState(
        SiteState.Phase.TRAINING,
        hasDiverged,
        1,
        "a",
        List.of(),
        false,
        "",
        SiteProgress.NONE,
        SiteState.Validation.NONE,
        SiteFault.NONE,
        hasDiverged,
        List.of());
  }

  @Test
  void shouldCountTheSitesWhoseLearnersHaveDiverged() {
    Answer.Status status =
        new Answer.Status(
            "run", 1, Map.of("a", training(false), "b", training(true)), List.of(), List.of());

    RunProgress progress =
        FederationStatus.of(List.of(), List.of(status), SiteGauges.NONE).progress().get(0);

    assertThat(progress.learners()).isEqualTo(2);
    assertThat(progress.quarantined()).isEqualTo(1);
  }
}
