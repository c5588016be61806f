package dev.starling.cluster.reporter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTest {
  @ParameterizedTest
  @CsvSource({
    "primal-gossip, auto, false",
    "primal-gossip, 0, false",
    "primal-gossip, 500, true",
    "anchored-gossip, auto, true"
  })
  void shouldExcludeASlowNodeOnlyWhereItHoldsUpTheRun(
      String algorithm, String updates, boolean maySpare) {
    List<String> keys =
        List.of(
            "data.source=digits",
            "run.seconds=9",
            "algorithm.name=" + algorithm,
            "run.updates=" + updates);

    assertThat(Readiness.maySpare(RunConfig.load(Optional.empty(), keys).describe()))
        .isEqualTo(maySpare);
  }
}
