package dev.starling.gossiprate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.random.RandomStream;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The controller on made-up measurements; the simulator's tests close the loop. */
class NodeControllerTest {
  private static final long PERIOD_NS = 200_000_000;
  private static final Placement UNEVEN = placement(0, 0, 0, 0, 0, 0, 1, 1, 1, 2, 2);

  @Test
  void shouldLeaveTheLearnersAloneOnOneMachineOrWhenSwitchedOff() {
    assertThat(controller(ControlSettings.AUTO).place(placement(0, 0, 0), 0, 3, 1))
        .isEqualTo(NodeChoice.NONE);
    assertThat(controller(ControlSettings.OFF).place(UNEVEN, 0, 6, 1)).isEqualTo(NodeChoice.NONE);
  }

  @Test
  void shouldGiveEveryPairOnDifferentMachinesTheSameRate() {
    GossipPlan large = controller(ControlSettings.AUTO).place(UNEVEN, 0, 6, 1).plan();
    GossipPlan small = controller(ControlSettings.AUTO).place(UNEVEN, 2, 2, 1).plan();

    assertThat(large.remotePushes() / 5).isCloseTo(small.remotePushes() / 9, within(1e-12));
  }

  @Test
  void shouldFanOutToAQuarterOfTheSmallestThread() {
    assertThat(UNEVEN.fanOut()).isEqualTo(1);
    assertThat(placement(0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1).fanOut()).isEqualTo(2);
  }

  @Test
  void shouldNotQuantizeAModelOfAFewPackets() {
    NodeController controller = new NodeController(ControlSettings.AUTO, 1, bits -> 100.0 * bits);

    assertThat(controller.place(UNEVEN, 0, 6, 1).bits()).isEqualTo(32);
  }

  @Test
  void shouldFollowTheNodeThatNeedsTheMost() {
    NodeController controller = controller(ControlSettings.AUTO);
    controller.place(UNEVEN, 0, 6, 1);
    NodeMeasurements measured = new NodeMeasurements();
    measured.addWork(120, PERIOD_NS, 0, PERIOD_NS);
    measured.addDemand(new NodeDemand(1, 500, 0).encode());
    measured.addDemand(new NodeDemand(3, 4, 0).encode());

    GossipPlan plan = controller.decide(measured, PERIOD_NS).plan();

    assertThat(plan.updateLength()).isEqualTo(3);
    assertThat(plan.maxRate()).isEqualTo(4.0 * plan.updateLength());
  }

  @Test
  void shouldSendADemandAsOneNumberThatIsNeverNegative() {
    long encoded = new NodeDemand(8, 12.5, -0.75).encode();

    assertThat(encoded).isPositive();
    assertThat(NodeDemand.updateLengthOf(encoded)).isEqualTo(8);
    assertThat(NodeDemand.linkRateOf(encoded)).isEqualTo(12.5);
    assertThat(NodeDemand.excessOf(encoded)).isEqualTo(-0.75);
    assertThat(NodeDemand.excessOf(new NodeDemand(1, 1, 1e9).encode()))
        .isCloseTo(2048, within(0.1));
  }

  @Test
  void shouldChooseAUsablePlanWithinItsSettingsWhateverItMeasures() {
    for (int seed = 0; seed < 200; seed++) {
      RandomStream random = RandomStream.named(seed, "measurements", 0);
      ControlSettings settings =
          new ControlSettings(true, seed % 2 == 0, seed % 3 > 0, seed % 5 > 0);
      NodeController controller = controller(settings);
      controller.place(UNEVEN, 0, 6, 1);
      for (int period = 0; period < 50; period++) {
        NodeChoice choice = controller.decide(arbitrary(random), PERIOD_NS);

        String where = "seed " + seed + ", period " + period + ": " + choice;
        assertThat(choice.plan().pushes()).as(where).isFinite().isPositive();
        assertThat(choice.demand().encode()).as(where).isPositive();
        assertThat(choice.bits())
            .as(where)
            .isIn(settings.choosesBits() ? new Object[] {8, 16, 32} : new Object[] {32});
        assertThat(choice.plan().updateLength())
            .as(where)
            .isBetween(1, settings.choosesLength() ? NodeController.MAX_UPDATE_LENGTH : 1);
        assertThat(choice.plan().maxRate())
            .as(where)
            .isGreaterThanOrEqualTo(settings.choosesPace() ? 0.1 : Double.POSITIVE_INFINITY);
      }
    }
  }

  private static NodeMeasurements arbitrary(RandomStream random) {
    NodeMeasurements measured = new NodeMeasurements();
    measured.addWork(upTo(random, 1000), upTo(random, 1 << 28), upTo(random, 1 << 28), PERIOD_NS);
    measured.addLinkBytes(upTo(random, 1 << 24));
    measured.addBlocked(upTo(random, (int) PERIOD_NS));
    for (int i = upTo(random, 3); i > 0; i--) {
      measured.addDemand(random.nextLong());
      measured.addLag(i > 1, upTo(random, 50) - 10.0, upTo(random, 50));
    }
    return measured;
  }

  /** Returns 0 in a quarter of the draws. */
  private static int upTo(RandomStream random, int bound) {
    return random.nextInt(4) == 0 ? 0 : random.nextInt(bound + 1);
  }

  private static NodeController controller(ControlSettings settings) {
    return new NodeController(settings, 1, bits -> 1700.0 * bits);
  }

  private static Placement placement(int... machineOf) {
    return new Placement(machineOf, Arrays.stream(machineOf).asLongStream().toArray());
  }
}
