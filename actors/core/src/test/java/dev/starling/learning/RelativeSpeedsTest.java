package dev.starling.learning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.version.Version;
import org.junit.jupiter.api.Test;

class RelativeSpeedsTest {
  @Test
  void shouldCompareTheUpdatesSinceTheLastRestartOfEitherLearner() {
    RelativeSpeeds speeds = new RelativeSpeeds();

    assertThat(speeds.ratio(1, Version.of(0, 99), Version.of(0, 999))).isEqualTo(0.1);
    assertThat(speeds.ratio(1, Version.of(1, 5), Version.of(0, 2000))).isEqualTo(1);
    assertThat(speeds.ratio(1, Version.of(1, 104), Version.of(0, 2199))).isEqualTo(0.5);
    assertThat(speeds.ratio(2, Version.of(0, 4399), Version.of(0, 2199))).isEqualTo(2);
    assertThat(speeds.ratio(1, Version.of(1, 500), Version.of(1, 0))).isEqualTo(1);
  }
}
