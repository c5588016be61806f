package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrivacySettingsTest {
  @Test
  void shouldWarnOfADeltaThatIsNotBelowOneOverTheRowsWithoutStatingThem() {
    PrivacySettings settings = new PrivacySettings(1, 1.0 / 128, 1, 0, 0);

    assertThat(settings.weakDeltaWarning(127)).isEmpty();
    assertThat(settings.weakDeltaWarning(128).orElseThrow()).contains("--dp-delta");
    assertThat(settings.weakDeltaWarning(5000)).isEqualTo(settings.weakDeltaWarning(128));
    assertThat(PrivacySettings.OFF.weakDeltaWarning(1_000_000)).isEmpty();
  }
}
