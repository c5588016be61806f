package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FinalMixTest {
  private static FinalMix mix(int quorum, RunMessage.FinalModel... models) {
    SortedMap<String, RunMessage.FinalModel> byName = new TreeMap<>();
    for (RunMessage.FinalModel model : models) {
      byName.put("s" + byName.size(), model);
    }
    return FinalMix.of(byName, 1, quorum);
  }

  private static RunMessage.FinalModel model(float... theta) {
    return new RunMessage.FinalModel("run", theta, true, true);
  }

  @Test
  void shouldAverageTheSitesThatHaveAUsableModel() {
    FinalMix mix = mix(2, model(1), model(), model(4), model(Float.NaN), model(1, 2));

    assertThat(mix.theta()).containsExactly(2.5f);
    assertThat(mix.sites()).containsExactly("s0", "s2");
    assertThat(mix.isReleased()).isTrue();
  }

  @Test
  void shouldSayWhetherTheMeanHidesDifferentModels() {
    assertThat(mix(2, model(99.5f), model(100.5f)).modelsDiffer()).isFalse();
    assertThat(mix(2, model(98), model(102)).modelsDiffer()).isTrue();
  }

  @Test
  void shouldFitEachOfItsOwnModelsButNoFarOneWhileTheyAgree() {
    long seed = 66;
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    for (int i = 0; i < 1000; i++) {
      RunMessage.FinalModel[] models = new RunMessage.FinalModel[random.nextInt(1, 9)];
      Arrays.setAll(models, site -> model(1 + (site == 0 ? random.nextFloat(0.04f) : 0)));
      FinalMix mix = mix(1, models);

      assertThat(models).allMatch(model -> mix.mayInclude(model.theta()));
      assertThat(mix.mayInclude(new float[] {1.2f})).isEqualTo(mix.modelsDiffer());
    }
  }

  @Test
  void shouldWithholdAMeanOfFewerSitesThanTheRunRequires() {
    assertThat(mix(3, model(1), model(4)).withheld()).contains("min-sites");
  }

  @Test
  void shouldWithholdTheMeanOfARunThatWasStoppedAfterAFewSteps() {
    RunMessage.FinalModel early = new RunMessage.FinalModel("run", new float[] {1}, false, true);

    assertThat(mix(2, model(1), early).withheld()).contains("min-steps");
  }

  @Test
  void shouldUseAnOutdatedModelOnlyIfTheMeanNeedsIt() {
    RunMessage.FinalModel outdated = new RunMessage.FinalModel("run", new float[] {8}, true, false);

    assertThat(mix(2, model(1), model(3), outdated).theta()).containsExactly(2);
    assertThat(mix(3, model(1), model(3), outdated).theta()).containsExactly(4);
  }

  @Test
  void shouldGiveAReasonWithoutAnyModel() {
    assertThat(mix(1, model()).withheld()).contains("no site has a usable model");
  }

  @Test
  void shouldRequireSoManyVotesThatTwoMeansDifferInAQuorumOfSites() {
    for (int quorum = 1; quorum <= 8; quorum++) {
      for (int one = quorum; one <= 20; one++) {
        for (int other = quorum; other <= 20; other++) {
          int votes =
              MeanAgreement.requiredVotes(one, quorum) + MeanAgreement.requiredVotes(other, quorum);
          assertThat(2 * votes - one - other).isGreaterThanOrEqualTo(quorum);
        }
        assertThat(MeanAgreement.requiredVotes(one, quorum)).isLessThanOrEqualTo(one);
      }
    }
  }
}
