package dev.starling.summary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RateShortfallTest {

  @Test
  void shouldNameTheAchievedAndTheRequestedRate() {
    RateShortfall missed = RateShortfall.of("updates", 1250, 5, 1000).orElseThrow();

    assertThat(missed.share()).isEqualTo(0.75);
    assertThat(missed.problem().what()).contains("1.25 of 5", "updates per second");
  }

  @Test
  void shouldAllowForChanceInAShortRunButNotInALongOne() {
    assertThat(RateShortfall.of("pushes", 90, 10, 10)).isEmpty();
    assertThat(RateShortfall.of("pushes", 90_000, 10, 10_000)).isPresent();
    assertThat(RateShortfall.of("pushes", 96_000, 10, 10_000)).isEmpty();
  }

  @Test
  void shouldMissNoRateThatWasNotRequested() {
    assertThat(RateShortfall.of("pushes", 0, Double.NaN, 10)).isEmpty();
    assertThat(RateShortfall.of("pushes", 0, 0, 10)).isEmpty();
  }
}
