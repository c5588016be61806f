package dev.starling.ops.sites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteProgress;
import dev.starling.learning.settings.Anneal;
import dev.starling.site.PooledValidation;
import dev.starling.site.SiteState;
import java.util.List;
import org.junit.jupiter.api.Test;

class SitesTextTest {
  /** Returns a site of 100 validation rows whose current model has the loss 0.1. */
  private static SiteState site(PooledValidation.State... marks) {
    return new SiteState(
        SiteState.Phase.TRAINING,
        false,
        1,
        "",
        List.of(),
        false,
        "",
        SiteProgress.NONE,
        new SiteState.Validation(100, 0.1, 0.9),
        SiteFault.NONE,
        false,
        List.of(marks));
  }

  private static PooledValidation.State marks(int judged, float... losses) {
    return new PooledValidation.State(100, losses, judged, judged - 1, Anneal.NONE);
  }

  @Test
  void shouldShowTheLossOfThePooledCurveAlsoIfASiteNoLongerTrains() {
    SiteState easy = site(marks(2, 0.4f, 0.3f, 0.2f));
    SiteState hard = site(marks(2, 0.8f, 0.7f));

    assertThat(SitesText.progress(List.of(easy), List.of(easy, hard)))
        .endsWith("validation loss 0.5000");
  }

  @Test
  void shouldShowNoLossBeforeTheFirstPointOfThePooledCurve() {
    for (SiteState site : List.of(site(marks(0, 0.4f)), site(marks(1, Float.NaN, 0.4f)))) {
      assertThat(SitesText.progress(List.of(site), List.of(site))).endsWith("updates each");
    }
  }

  @Test
  void shouldShowTheLossOfTheCurrentModelsInARunWithoutAPooledCurve() {
    assertThat(SitesText.progress(List.of(site()), List.of(site())))
        .endsWith("validation loss 0.1000");
  }
}
