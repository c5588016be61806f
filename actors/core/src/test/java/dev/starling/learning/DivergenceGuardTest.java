package dev.starling.learning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.TensorSpans;
import dev.starling.params.TensorSpans.Kind;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DivergenceGuardTest {
  private final DivergenceGuard guard =
      new DivergenceGuard(
          DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.STAY_OUT),
          TensorSpans.of(
              Map.of(0, Kind.WEIGHTS, 3, Kind.VARIANCE, 5, Kind.UNTRAINED, 7, Kind.WEIGHTS)));

  @ParameterizedTest
  @CsvSource({
    "2,1e12,false",
    "3,1e12,true",
    "6,-1e12,true",
    "7,1e12,false",
    "4,NaN,false",
    "4,Infinity,false"
  })
  void shouldBoundOnlyTheWeightsInEverySliceThatHasAValue(int index, float value, boolean isSane) {
    try (ParameterVector theta = ParameterVector.allocate(9)) {
      theta.set(index, value);

      assertThat(guard.isSane(theta)).isEqualTo(isSane);
      for (int from = 0; from <= index; from++) {
        for (int to = index + 1; to <= theta.length(); to++) {
          assertThat(guard.isSane(from, new ParameterView().wrap(theta, from, to - from)))
              .isEqualTo(isSane);
        }
      }
    }
  }
}
