package dev.starling.ops.launch;

import static org.assertj.core.api.Assertions.assertThat;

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

  private void signalAtMs(long... timesMs) {
    for (long timeMs : timesMs) {
      clock.update(TimeUnit.MILLISECONDS.toNanos(timeMs));
      handler.run();
    }
  }
}
