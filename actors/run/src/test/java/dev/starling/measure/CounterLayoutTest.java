package dev.starling.measure;

import static dev.starling.measure.LaneCounter.BYTES_SENT;
import static dev.starling.measure.LaneCounter.FRAMES_RECEIVED;
import static dev.starling.measure.LaneCounter.FRAMES_SENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CounterLayoutTest {
  @Test
  void shouldChangeTheFingerprintWhenACounterIsAddedMovedOrReplaced() {
    assertThat(
            List.of(
                CounterTotals.fingerprint(List.of(FRAMES_SENT, BYTES_SENT)),
                CounterTotals.fingerprint(List.of(FRAMES_SENT, BYTES_SENT, FRAMES_RECEIVED)),
                CounterTotals.fingerprint(List.of(BYTES_SENT, FRAMES_SENT)),
                CounterTotals.fingerprint(List.of(FRAMES_RECEIVED, BYTES_SENT))))
        .doesNotHaveDuplicates()
        .allMatch(fingerprint -> fingerprint.matches("[0-9a-f]{8}"));
  }
}
