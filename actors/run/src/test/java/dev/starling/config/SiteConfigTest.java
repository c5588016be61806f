package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
}
