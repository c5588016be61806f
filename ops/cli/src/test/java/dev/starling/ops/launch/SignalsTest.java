package dev.starling.ops.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.Interruption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class SignalsTest {
  private final CachedNanoClock clock = new CachedNanoClock();
  private final List<String> actions = new ArrayList<>();
  private final Runnable handler =
      Signals.escalating(clock, () -> actions.add("stop"), () -> actions.add("halt"));

  @Test
  void shouldStopGracefullyWhenOneSignalIsDeliveredTwice() {
    signalAtMs(60_000, 60_002);

    assertThat(actions).containsExactly("stop");
  }

  @Test
  void shouldHaltWhenCtrlCIsPressedRepeatedly() {
    signalAtMs(0, 300, 600);

    assertThat(actions).containsExactly("stop", "halt");
  }

  @Test
  void shouldExitOnAHangUpOnlyOnceTheClusterTrainsAndNotStopItsRun() {
    Interruption interruption = new Interruption(() -> actions.add("halt"));
    interruption.answerWith(() -> actions.add("stop"));
    interruption.detachOnHangUp();

    assertThat(interruption.hangUp()).isTrue();
    assertThat(actions).isEmpty();
    interruption.allowExitOnHangUp();
    assertThat(actions).containsExactly("halt");
  }

  @Test
  void shouldTreatAHangUpAsAStopRequestInAnyOtherRun() {
    Interruption interruption = new Interruption(() -> actions.add("halt"));
    interruption.allowExitOnHangUp();

    assertThat(interruption.hangUp()).isFalse();
    assertThat(actions).isEmpty();
  }

  private void signalAtMs(long... timesMs) {
    for (long timeMs : timesMs) {
      clock.update(TimeUnit.MILLISECONDS.toNanos(timeMs));
      handler.run();
    }
  }
}
