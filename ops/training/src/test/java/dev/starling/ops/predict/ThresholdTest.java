package dev.starling.ops.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ThresholdTest {

  private static final List<String> CLASSES = List.of("ill", "well");

  @Test
  void shouldPredictAClassFromItsThresholdOn() {
    Threshold ill = Threshold.parse("ill=0.3", CLASSES);

    assertThat(ill.decide(0.3f)).isZero();
    assertThat(ill.decide(0.29f)).isOne();
    assertThat(ill.decide(Float.NaN)).isEqualTo(-1);
    assertThat(Threshold.parse(".9", CLASSES)).isEqualTo(new Threshold(1, 0.9));
  }

  @Test
  void shouldRefuseOtherNumbersClassesAndModels() {
    assertThatThrownBy(() -> Threshold.parse("30", CLASSES)).hasMessageContaining("from 0 to 1");
    assertThatThrownBy(() -> Threshold.parse("NaN", CLASSES)).hasMessageContaining("from 0 to 1");
    assertThatThrownBy(() -> Threshold.parse("sick=0.3", CLASSES))
        .hasMessageContaining("'ill' and 'well'");
    assertThatThrownBy(() -> Threshold.parse("0.3", List.of()))
        .hasMessageContaining("predicts a number");
  }
}
