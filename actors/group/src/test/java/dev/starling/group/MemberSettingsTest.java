package dev.starling.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberSettingsTest {
  @ParameterizedTest
  @CsvSource({
    "0, 4, 2, 0, 0, min-members",
    "65, 4, 2, 0, 0, min-members",
    "1, 0.5, 2, 0, 0, staleness-target",
    "1, NaN, 2, 0, 0, staleness-target",
    "1, Infinity, 2, 0, 0, staleness-target",
    "1, 4, 0, 0, 0, pushes-per-step",
    "1, 4, NaN, 0, 0, pushes-per-step",
    "1, 4, 2, 4, 0, bits",
    "1, 4, 2, 0, -1, max-lead"
  })
  void shouldNameTheOptionThatIsOutOfRange(
      int members, double target, double pushes, int bits, long lead, String option) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new MemberSettings(members, target, pushes, bits, lead, false))
        .withMessageStartingWith(option + " must")
        .withMessageContaining(", was ");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1024, true, 32",
    "0, 1025, true, 8",
    "0, 1025, false, 32",
    "8, 16, true, 8",
    "16, 1025, true, 16",
    "32, 1025, true, 32",
    "8, 1025, false, 32"
  })
  void shouldQuantizeOnlyBetweenMachines(int asked, int parameters, boolean isRemote, int bits) {
    assertThat(new MemberSettings(1, 4, 2, asked, 0, false).bitsFor(parameters, isRemote))
        .isEqualTo(bits);
  }
}
