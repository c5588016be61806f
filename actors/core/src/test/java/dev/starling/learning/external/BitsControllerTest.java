package dev.starling.learning.external;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One peer, 7 million parameters, and steps of 250 ms. */
class BitsControllerTest {
  private static final long STEP_NS = 250_000_000;
  private static final int PARAMETERS = 7_000_000;

  /** 1.2 ns per value, as {@code SliceQuantizer} takes on a server core. */
  private static final long ENCODING_NS = 8_400_000;

  private final BitsController controller = new BitsController();

  @ParameterizedTest(name = "{0} Mbit/s")
  @CsvSource({"10, 8", "100, 8", "1000, 16", "10000, 32"})
  void shouldSettleOnTheBitsThatTheLinkCarries(int megabits, int bits) {
    push(30, megabits);

    assertThat(push(100, megabits)).containsExactly(bits);
  }

  @Test
  void shouldFollowALinkThatSlowsDown() {
    push(30, 10_000);
    push(10, 100);

    assertThat(controller.bits()).isEqualTo(8);
  }

  @Test
  void shouldNotMistakeAnEvaluationForAnIdleLink() {
    push(10, 100);
    controller.onElapsed(60_000_000_000L, false);

    assertThat(push(10, 100)).containsExactly(8);
  }

  @ParameterizedTest(name = "{0} Mbit/s")
  @CsvSource({"1000, 8", "5000, 8", "25000, 32"})
  void shouldQuantizeForAFullLinkOnlyIfThePushArrivesSooner(int megabits, int bits) {
    push(1000, megabits, 0);

    assertThat(push(1000, megabits, 0)).containsExactly(bits);
  }

  private Set<Integer> push(int pushes, int megabits) {
    return push(pushes, megabits, STEP_NS);
  }

  /** Returns the bits that were used. */
  private Set<Integer> push(int pushes, int megabits, long stepNs) {
    Set<Integer> used = new HashSet<>();
    for (int i = 0; i < pushes; i++) {
      used.add(controller.bits());
      long encodingNs = controller.bits() < Float.SIZE ? ENCODING_NS : 0;
      long sendingNs = encodingNs + 1000L * PARAMETERS * controller.bits() / megabits;
      controller.onElapsed(Math.max(0, stepNs - sendingNs), false);
      controller.onElapsed(sendingNs, true);
      controller.onSent(PARAMETERS, encodingNs);
    }
    return used;
  }
}
