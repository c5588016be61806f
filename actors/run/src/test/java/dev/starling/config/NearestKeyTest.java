package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.NearestName;
import dev.starling.keys.Keys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestKeyTest {

  @ParameterizedTest
  @CsvSource({
    "run.lerners, run.learners",
    "learners, run.learners",
    "run.step-size, steps.size",
    "steps.step-size, steps.size",
    "gossip.stalenes-target, gossip.staleness-target",
    "gossip.lambda, gossip.rate",
    "datasource, data.source",
    "clock.update_rate, clock.update-rate",
    "cluster.lane, cluster.lanes"
  })
  void shouldGuessWhatWasMeant(String typed, String meant) {
    assertThat(NearestName.mostSimilar(typed, Keys.names())).isEqualTo(meant);
  }
}
