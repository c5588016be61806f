package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.run.RunDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SiteConfigTest {
  @Test
  void shouldGiveTheSubmittersKeysOfARunThatSitesWouldRefuse() {
    List<String> keys =
        List.of(
            "cluster.port=4711",
            "data.seed=3",
            "run.keep-best=on",
            "steps.schedule=plateau",
            "data.source=absent.csv");

    assertThat(SiteConfig.own(Optional.empty(), keys).clusterPort()).isEqualTo(4711);
  }

  private static RunDescription tabular(String updates, String key, String value) {
    Map<String, String> keys = Map.of("run.model", "tabular", "run.updates", updates, key, value);
    return SiteConfig.load(keys, 3, 30_000, 5, false).describe();
  }

  @Test
  void shouldShareTheStatedLengthOfTabularUnderEverySchedule() {
    for (String schedule : List.of("auto", "constant", "plateau")) {
      RunDescription.Limits limits = tabular("300", "steps.schedule", schedule).limits();

      assertThat(limits.updates()).as(schedule).isEqualTo(300);
      assertThat(limits.areUpdatesShared()).as(schedule).isTrue();
    }
  }

  @Test
  void shouldKeepTheLimitOfEachSiteUnderAPacedClockAndNoLimitAtZero() {
    RunDescription.Limits paced = tabular("300", "clock.kind", "paced").limits();

    assertThat(paced.updates()).isEqualTo(300);
    assertThat(paced.areUpdatesShared()).isFalse();
    assertThat(tabular("0", "run.seconds", "5").limits().updates()).isZero();
  }
}
