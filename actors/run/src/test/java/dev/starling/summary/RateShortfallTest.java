package dev.starling.summary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RateShortfallTest {

  @Test
  void shouldNameTheAchievedAndTheRequestedRate() {
    RateShortfall missed = RateShortfall.of("updates", 1250, 5, 1000, 0).orElseThrow();

    assertThat(missed.share()).isEqualTo(0.75);
    assertThat(missed.problem().what()).contains("1.25 of 5", "updates per second");
  }

  @Test
  void shouldAllowForChanceInAShortRunButNotInALongOne() {
    assertThat(RateShortfall.of("pushes", 90, 10, 10, 0)).isEmpty();
    assertThat(RateShortfall.of("pushes", 90_000, 10, 10_000, 0)).isPresent();
    assertThat(RateShortfall.of("pushes", 96_000, 10, 10_000, 0)).isEmpty();
  }

  @Test
  void shouldAllowForChanceInATimeThatWasInferredFromFewUpdates() {
    // 228 updates at a rate of 1 are two deviations above the 200 of the true 200 s.
    assertThat(RateShortfall.of("pushes", 50 * 200, 50, 228, 1.0 / 228)).isEmpty();
    assertThat(RateShortfall.of("pushes", 50 * 200, 50, 228, 0)).isPresent();
    assertThat(RateShortfall.of("pushes", 25 * 200, 50, 228, 1.0 / 228)).isPresent();
  }

  @Test
  void shouldMissNoRateThatWasNotRequested() {
    assertThat(RateShortfall.of("pushes", 0, Double.NaN, 10, 0)).isEmpty();
    assertThat(RateShortfall.of("pushes", 0, 0, 10, 0)).isEmpty();
  }
}
