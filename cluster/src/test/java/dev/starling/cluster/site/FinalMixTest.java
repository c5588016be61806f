package dev.starling.cluster.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.cluster.messages.SiteMessage;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FinalMixTest {
  private static FinalMix mix(boolean isComplete, SiteMessage.FinalModel... models) {
    SortedMap<String, SiteMessage.FinalModel> byName = new TreeMap<>();
    for (SiteMessage.FinalModel model : models) {
      byName.put("s" + byName.size(), model);
    }
    return FinalMix.of(byName, 1, isComplete);
  }

  private static SiteMessage.FinalModel model(int minSites, float... theta) {
    return new SiteMessage.FinalModel(theta, true, minSites);
  }

  @Test
  void shouldAverageTheSitesThatHaveAModel() {
    FinalMix mix = mix(true, model(2, 1), model(2), model(2, 4));

    assertThat(mix.theta()).containsExactly(2.5f);
    assertThat(mix.sites()).containsExactly("s0", "s2");
    assertThat(mix.withheld()).isEmpty();
  }

  @Test
  void shouldSayWhetherTheMeanHidesDifferentModels() {
    assertThat(mix(true, model(2, 99.5f), model(2, 100.5f)).modelsDiffer()).isFalse();
    assertThat(mix(true, model(2, 98), model(2, 102)).modelsDiffer()).isTrue();
  }

  @Test
  void shouldWithholdAMeanOfFewerSitesThanTheStrictestPolicyRequires() {
    assertThat(mix(true, model(2, 1), model(3, 4)).withheld()).contains("min-sites");
  }

  @Test
  void shouldWithholdTheMeanOfARunThatWasStoppedAfterAFewSteps() {
    SiteMessage.FinalModel early = new SiteMessage.FinalModel(new float[] {1}, false, 2);

    assertThat(mix(true, model(2, 1), early).withheld()).contains("min-steps");
  }

  @Test
  void shouldWithholdAMeanThatMayDifferFromThatOfOtherSites() {
    assertThat(mix(false, model(2, 1), model(2, 4)).withheld()).contains("did not send");
  }

  @Test
  void shouldFailWithoutAnyModel() {
    assertThatThrownBy(() -> mix(true, model(1)))
        .hasMessageContaining("no site has a usable model");
  }
}
