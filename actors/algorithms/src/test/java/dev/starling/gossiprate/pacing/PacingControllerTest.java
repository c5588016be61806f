package dev.starling.gossiprate.pacing;

import static dev.starling.gossiprate.NodeSum.BLOCKED_NS;
import static dev.starling.gossiprate.NodeSum.LINK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.gossiprate.ControlSettings;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeDemand;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.Placement;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The controller on made-up measurements; the simulator's tests close the loop. */
class PacingControllerTest {
  private static final long PERIOD_NS = 200_000_000;
  private static final Placement UNEVEN = placement(0, 0, 0, 0, 0, 0, 1, 1, 1, 2, 2);

  /** An MLP 784-100-10 with headers, and its updates per second. */
  private static final double LARGE_BYTES_PER_BIT = 11_000;

  private static final double FREE_RATE = 1000;

  /** As {@code SliceQuantizer} takes on a server core. */
  private static final double ENCODING_NS_PER_VALUE = 1.2;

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
  void shouldWeighReceivedModelsSoThatEveryPeerCountsTheSame() {
    GossipPlan plan =
        controller(ControlSettings.AUTO)
            .place(placement(0, 0, 0, 0, 0, 1, 1, 1, 1, 1), 0, 5, 1)
            .plan();

    double fromEachNeighbour = plan.localPushes() / 4;
    double fromEachOther = plan.remotePushes() * plan.fanOut() / 5;
    double even = (4 * fromEachNeighbour + 5 * fromEachOther) / 9;
    assertThat(fromEachNeighbour * plan.importance(1, 10)).isCloseTo(even, within(1e-12));
    assertThat(fromEachOther * plan.importance(7, 10)).isCloseTo(even, within(1e-12));
    assertThat(GossipPlan.NONE.importance(1, 10)).isEqualTo(1);
  }

  @Test
  void shouldFanOutToAQuarterOfTheSmallestThread() {
    assertThat(UNEVEN.fanOut()).isEqualTo(1);
    assertThat(placement(0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1).fanOut()).isEqualTo(2);
  }

  @Test
  void shouldNotQuantizeAModelOfAFewPackets() {
    PacingController controller =
        new PacingController(ControlSettings.AUTO, 1, bits -> 100.0 * bits);

    assertThat(controller.place(UNEVEN, 0, 6, 1).bits()).isEqualTo(32);
  }

  @Test
  void shouldFollowTheNodeThatNeedsTheMost() {
    PacingController controller = controller(ControlSettings.AUTO);
    controller.place(UNEVEN, 0, 6, 1);
    NodeMeasurements measured = new NodeMeasurements();
    measured.addWork(120, PERIOD_NS, 0, PERIOD_NS);
    measured.addDemand(new NodeDemand(1, 500, 0).encode());
    measured.addDemand(new NodeDemand(3, 4, 0).encode());

    GossipPlan plan = controller.decide(measured, PERIOD_NS).plan();

    assertThat(plan.updateLength()).isEqualTo(3);
    assertThat(plan.maxRate()).isEqualTo(4.0 * plan.updateLength());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void shouldRegainFullSpeedOnAFastLinkAfterAStallAtTheStart(int seed) {
    RandomStream random = RandomStream.named(seed, "stalls", 0);
    PacingController controller = ofLargeModel();
    // A cold JVM, as measured on unlimited links: 4 to 30 Mbit/s, and blocked most of the time.
    for (int period = 0; period < 3; period++) {
      echo(controller, 10, 0.5e6 + 3.25e6 * random.nextDouble(), 0.9);
    }
    assertThat(controller.choice().isSlowed()).isTrue();

    // Learners on a busy CPU reach only a part of their pace, and pushes wait for the driver.
    for (int period = 0; period < 40; period++) {
      double rate = Math.min(FREE_RATE, controller.choice().plan().maxRate() / 2);
      echo(controller, rate, rate * bytesPerUpdate(controller), 0.3 * random.nextDouble());
    }

    assertThat(controller.choice().isSlowed()).as("after 8 s").isFalse();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.5e6, 2.5e6, 12.5e6})
  void shouldKeepTheBudgetNearALinkThatFillsAtTheSameRateEveryTime(double bandwidth) {
    PacingController controller = ofLargeModel();
    double budgets = 0;
    for (int period = 0; period < 200; period++) {
      double carried = bandwidth / bytesPerUpdate(controller);
      double wanted = Math.min(FREE_RATE, controller.choice().plan().maxRate());
      double rate = Math.min(wanted, carried);
      echo(controller, rate, rate * bytesPerUpdate(controller), wanted > carried ? 1 : 0);
      budgets += controller.choice().linkBudget();
    }

    assertThat(budgets / 200 / bandwidth).isBetween(0.75, 1.0);
  }

  @ParameterizedTest(name = "{0} MB/s")
  @CsvSource({"12, 8", "125, 8", "600, 8", "3000, 32"})
  void shouldQuantizeForBusyCoresOnlyIfThePushArrivesSooner(int megabytesPerSecond, int bits) {
    PacingController controller = ofLargeModel();

    gossipMostOfTheTime(controller, megabytesPerSecond, 20);

    assertThat(gossipMostOfTheTime(controller, megabytesPerSecond, 100)).containsExactly(bits);
    assertThat(controller.choice().plan().updateLength()).as("relieves the CPU").isGreaterThan(1);
  }

  @Test
  void shouldQuantizeAgainWhenAFastLinkSlowsDown() {
    PacingController controller = ofLargeModel();
    assertThat(gossipMostOfTheTime(controller, 3000, 20)).contains(32);

    gossipMostOfTheTime(controller, 12, 1);

    assertThat(gossipMostOfTheTime(controller, 12, 20)).containsExactly(8);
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
          new ControlSettings(
              true, seed % 2 == 0, 1 << seed % 7, seed % 5 > 0, seed % 3 > 0, seed % 4 == 1);
      PacingController controller = controller(settings);
      controller.place(UNEVEN, 0, 6, 1);
      for (int period = 0; period < 50; period++) {
        NodeChoice choice = controller.decide(arbitrary(random), PERIOD_NS);

        String where = "seed " + seed + ", period " + period + ": " + choice;
        assertThat(choice.plan().pushes()).as(where).isFinite().isPositive();
        assertThat(choice.demand().encode()).as(where).isPositive();
        assertThat(choice.bits())
            .as(where)
            .isIn(settings.choosesBits() ? new Object[] {8, 16, 32} : new Object[] {32});
        assertThat(choice.plan().updateLength()).as(where).isBetween(1, settings.maxUpdateLength());
        assertThat(choice.plan().leadFactor())
            .as(where)
            .isEqualTo(settings.choosesLead() ? 2 * choice.plan().updateLength() : 1);
        assertThat(choice.plan().maxRate())
            .as(where)
            .isGreaterThanOrEqualTo(settings.choosesPace() ? 0.1 : Double.POSITIVE_INFINITY);
      }
    }
  }

  /** Returns the controller of one of three learners, each on a machine of its own. */
  private static PacingController ofLargeModel() {
    PacingController controller =
        new PacingController(ControlSettings.AUTO, 1, bits -> LARGE_BYTES_PER_BIT * bits);
    controller.place(placement(0, 1, 2), 0, 1, 1);
    return controller;
  }

  private static double bytesPerUpdate(PacingController controller) {
    NodeChoice choice = controller.choice();
    return choice.plan().remotePushes() * LARGE_BYTES_PER_BIT * choice.bits();
  }

  /** Ends a period in which the other nodes demanded the same as this one. */
  private static void echo(
      PacingController controller, double rate, double bytesPerSecond, double blockedShare) {
    double seconds = PERIOD_NS / 1e9;
    long updates = (long) Math.ceil(rate * seconds);
    NodeMeasurements measured = new NodeMeasurements();
    measured.addWork(updates, (long) (updates * 1e9 / FREE_RATE), 0, PERIOD_NS);
    measured.add(LINK_BYTES, (long) (bytesPerSecond * seconds));
    measured.add(BLOCKED_NS, (long) (blockedShare * PERIOD_NS));
    measured.addDemand(controller.choice().demand().encode());
    controller.decide(measured, PERIOD_NS);
  }

  /**
   * Ends periods of four pushes, in which gossip takes nine times as long as training.
   *
   * @return the bits that were chosen
   */
  private static Set<Integer> gossipMostOfTheTime(
      PacingController controller, int megabytesPerSecond, int periods) {
    Set<Integer> chosen = new HashSet<>();
    for (int period = 0; period < periods; period++) {
      int bits = controller.choice().bits();
      long bytes = (long) (4 * LARGE_BYTES_PER_BIT * bits);
      long values = bits < Float.SIZE ? bytes * Byte.SIZE / bits : 0;
      long encodingNs = (long) (values * ENCODING_NS_PER_VALUE);
      NodeMeasurements measured = new NodeMeasurements();
      measured.addWork(4, PERIOD_NS / 10, 9 * PERIOD_NS / 10, PERIOD_NS);
      measured.add(LINK_BYTES, bytes);
      measured.addEncoded(values, encodingNs);
      measured.add(BLOCKED_NS, encodingNs + 1000 * bytes / megabytesPerSecond);
      chosen.add(controller.decide(measured, PERIOD_NS).bits());
    }
    return chosen;
  }

  private static NodeMeasurements arbitrary(RandomStream random) {
    NodeMeasurements measured = new NodeMeasurements();
    measured.addWork(upTo(random, 1000), upTo(random, 1 << 28), upTo(random, 1 << 28), PERIOD_NS);
    measured.add(LINK_BYTES, upTo(random, 1 << 24));
    measured.addEncoded(upTo(random, 1 << 24), upTo(random, 1 << 26));
    measured.add(BLOCKED_NS, upTo(random, (int) PERIOD_NS));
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

  private static PacingController controller(ControlSettings settings) {
    return new PacingController(settings, 1, bits -> 1700.0 * bits);
  }

  private static Placement placement(int... machineOf) {
    return new Placement(machineOf, Arrays.stream(machineOf).asLongStream().toArray());
  }
}
