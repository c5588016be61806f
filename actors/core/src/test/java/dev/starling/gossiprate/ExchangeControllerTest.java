package dev.starling.gossiprate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.gossiprate.NodeChoice.Bottleneck;
import dev.starling.random.RandomStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of the controller, in an open loop with a staleness target of 1. */
class ExchangeControllerTest {
  private static final long SECOND = 1_000_000_000;
  private static final int UPDATES_PER_SECOND = 1000;
  private static final int PARAMETERS = 100_000;
  private static final double UNBOUNDED = Double.POSITIVE_INFINITY;
  private static final ControlSettings DEFAULT = ControlSettings.ofExchange(true, 1, UNBOUNDED);

  private final NodeMeasurements measured = new NodeMeasurements();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void shouldNeverLimitThePaceWithoutABoundOnTheStaleness(long seed) {
    RandomStream random = RandomStream.named(seed, "measurements", 0);
    int hosted = 1 + random.nextInt(4);
    ExchangeController controller = placed(DEFAULT, PARAMETERS, 2 + random.nextInt(15), hosted);

    for (int period = 0; period < 300; period++) {
      // Longer updates save gossip time in proportion.
      long gossipNs = wide(random) / controller.choice().plan().updateLength();
      measured.addWork(wide(random), wide(random), gossipNs, SECOND);
      measured.add(NodeSum.BLOCKED_NS, wide(random));
      measured.add(NodeSum.LINK_BYTES, wide(random));
      measured.addEncoded(wide(random), wide(random));
      if (random.nextInt(3) > 0) {
        measured.addExchange(wide(random), wide(random));
        measured.addLag(true, wide(random), wide(random));
      }
      NodeChoice choice = controller.decide(measured, SECOND);

      assertThat(choice.plan().maxRate()).as("seed %d", seed).isInfinite();
      assertThat(choice.isSlowed()).as("seed %d", seed).isFalse();
      assertThat(choice.plan().isLocal()).as("seed %d", seed).isTrue();
      assertThat(choice.exchangesPerSecond()).as("seed %d", seed).isFinite().isPositive();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100, 10_000})
  void shouldLetTheUpdateLengthFollowTheStalenessWithoutACap(int staleness) {
    NodeChoice choice = settle(placed(DEFAULT), 1, staleness);

    assertThat(choice.plan().updateLength()).isCloseTo(staleness, withinPercentage(20));
    assertThat(choice.bottleneck()).isEqualTo(Bottleneck.BANDWIDTH);
  }

  @Test
  void shouldSendTheSecondMomentBySteps() {
    assertThat(placed(DEFAULT).choice().secondMomentSteps()).isEqualTo(32);
  }

  @Test
  void shouldReturnToShortUpdatesButStayQuantizedWhenTheLinkRecovers() {
    ExchangeController controller = placed(DEFAULT);
    assertThat(settle(controller, 1, 100).bits()).isEqualTo(Byte.SIZE);

    NodeChoice choice = settle(controller, 0.01, 1);

    assertThat(choice.plan().updateLength()).isEqualTo(1);
    assertThat(choice.bottleneck()).isEqualTo(Bottleneck.NONE);
    assertThat(choice.bits()).isEqualTo(Byte.SIZE);
  }

  @Test
  void shouldGiveMovesFourBitsUnlessModelsAreExact() {
    ControlSettings exact = ControlSettings.ofExchange(false, 1, UNBOUNDED);

    assertThat(settle(placed(DEFAULT), 1, 100).moveBits()).isEqualTo(4);
    assertThat(settle(placed(exact), 1, 100).moveBits()).isEqualTo(32);
  }

  @Test
  void shouldAskForMoreExchangesWhileTheStalenessIsAboveItsTarget() {
    assertThat(settle(placed(DEFAULT), 0.1, 1.1).exchangesPerSecond())
        .isGreaterThan(settle(placed(DEFAULT), 0.1, 0.9).exchangesPerSecond());
  }

  @Test
  void shouldQuantizeNeitherATinyModelNorAgainstTheSettings() {
    ControlSettings exact = ControlSettings.ofExchange(false, 1, UNBOUNDED);

    assertThat(settle(placed(exact), 1, 100).bits()).isEqualTo(Float.SIZE);
    assertThat(settle(placed(DEFAULT, 10, 4, 1), 1, 100).bits()).isEqualTo(Float.SIZE);
  }

  @Test
  void shouldSlowDownByTheFactorByWhichTheStalenessExceedsItsBound() {
    ControlSettings bounded = ControlSettings.ofExchange(true, 1, 20);

    NodeChoice exceeded = settle(placed(bounded), 1, 100);

    assertThat(exceeded.plan().maxRate()).isCloseTo(UPDATES_PER_SECOND / 5.0, withinPercentage(25));
    assertThat(exceeded.isSlowed()).isTrue();
    assertThat(settle(placed(bounded), 1, 5).plan().maxRate()).isGreaterThan(UPDATES_PER_SECOND);
  }

  /** Two learners on one lane can make 500 updates per second each. */
  @ParameterizedTest
  @CsvSource({"2.5, 400", "6, 250", "40, 100"})
  void shouldRelieveASharedLaneByAtMostHalfUnlessTheBoundAsksForMore(double staleness, int rate) {
    ControlSettings relieving = ControlSettings.ofExchange(true, 1, 8).relievingLanes();
    // Six of seven peers are on other machines, and local pushes add one update.
    double remote = (staleness - 1) * 7 / 6;

    NodeChoice choice = settle(placed(relieving, PARAMETERS, 4, 2), 1, remote);

    assertThat(choice.plan().maxRate()).isCloseTo(rate, withinPercentage(10));
  }

  @Test
  void shouldKeepUpCostlyGossipOnALaneThatWaitsForFresherModels() {
    ControlSettings bounded = ControlSettings.ofExchange(true, 1, 8);

    assertThat(lengthUnderCostlyGossip(bounded)).isEqualTo(5);
    assertThat(lengthUnderCostlyGossip(bounded.relievingLanes())).isEqualTo(1);
  }

  /** Gossip takes ten times the CPU time of training, on a lane with four learners. */
  private int lengthUnderCostlyGossip(ControlSettings settings) {
    measured.addWork(UPDATES_PER_SECOND, SECOND / 20, SECOND / 2, SECOND);
    measured.addLag(true, 1, 1);
    return placed(settings, PARAMETERS, 3, 4).decide(measured, SECOND).plan().updateLength();
  }

  @Test
  void shouldNotRelieveALaneWithOneLearner() {
    ControlSettings bounded = ControlSettings.ofExchange(true, 1, 8);

    assertThat(settle(placed(bounded.relievingLanes()), 1, 6).plan().maxRate())
        .isEqualTo(settle(placed(bounded), 1, 6).plan().maxRate())
        .isGreaterThan(UPDATES_PER_SECOND);
  }

  @Test
  void shouldKeepTrainingUnderABoundIfNoModelEverArrives() {
    ExchangeController controller = placed(ControlSettings.ofExchange(true, 1, 20));
    for (int period = 0; period < 100; period++) {
      measured.addWork(20, SECOND, 0, SECOND);
      controller.decide(measured, SECOND);
    }

    assertThat(controller.choice().plan().maxRate()).isEqualTo(20);
  }

  @Test
  void shouldLeaveASingleMachineAlone() {
    assertThat(settle(placed(DEFAULT, PARAMETERS, 1, 4), 0, 1)).isEqualTo(NodeChoice.NONE);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100, 1000})
  void shouldChooseTheCheapLengthFromTheCostOfAModelHoweverManyArrive(int models) {
    ExchangeController controller =
        placed(ControlSettings.ofExchange(true, 1000, UNBOUNDED), PARAMETERS, 1, 2);
    for (int period = 0; period < 100; period++) {
      measured.addWork(UPDATES_PER_SECOND, SECOND, models * SECOND / UPDATES_PER_SECOND, SECOND);
      measured.add(NodeSum.MODELS, models);
      controller.decide(measured, SECOND);
    }

    // Each of two learners sends and mixes one model per update, which costs two steps here.
    assertThat(controller.choice().plan().updateLength()).isEqualTo(40);
    assertThat(controller.choice().exchangesPerSecond()).isZero();
  }

  @Test
  void shouldNotTakePollingInPeriodsWithoutModelsForTheCostOfAModel() {
    ExchangeController controller =
        placed(ControlSettings.ofExchange(true, 1000, UNBOUNDED), PARAMETERS, 1, 2);
    for (int period = 0; period < 120; period++) {
      measured.addWork(UPDATES_PER_SECOND, SECOND, 10 * SECOND / UPDATES_PER_SECOND, SECOND);
      measured.add(NodeSum.MODELS, period < 100 ? 10 : 0);
      controller.decide(measured, SECOND);
    }

    assertThat(controller.choice().plan().updateLength()).isEqualTo(40);
  }

  @Test
  void shouldNotBuyFresherModelsWithMoreThanTheCheapShare() {
    ExchangeController controller =
        placed(ControlSettings.ofExchange(true, 1000, UNBOUNDED), PARAMETERS, 2, 1);
    for (int period = 0; period < 100; period++) {
      measured.addWork(UPDATES_PER_SECOND, SECOND, 10 * SECOND / UPDATES_PER_SECOND, SECOND);
      measured.add(NodeSum.MODELS, 10);
      measured.addLag(true, 100, 100);
      controller.decide(measured, SECOND);
    }

    // Both machines start exchanges, and each exchange costs each machine two steps here.
    assertThat(4 * controller.choice().exchangesPerSecond() / UPDATES_PER_SECOND)
        .isBetween(0.04, 0.06);
  }

  @Test
  void shouldKeepCheapGossipQuantizedOnALinkWithAmpleRoom() {
    ExchangeController controller =
        placed(ControlSettings.ofExchange(true, 1000, UNBOUNDED), PARAMETERS, 2, 1);

    assertThat(settle(controller, 0.01, 1).bits()).isEqualTo(8);
  }

  /**
   * Repeats one period until the moving averages have settled.
   *
   * @param load the share of the time with an exchange in progress
   */
  private NodeChoice settle(ExchangeController controller, double load, double staleness) {
    int exchanges = 10;
    for (int period = 0; period < 100; period++) {
      measured.addWork(UPDATES_PER_SECOND, SECOND, 0, SECOND);
      for (int i = 0; i < exchanges; i++) {
        long durationNs = (long) (load * SECOND / exchanges);
        measured.addExchange(durationNs, durationNs / 2);
        measured.addLag(true, staleness, staleness);
      }
      controller.decide(measured, SECOND);
    }
    return controller.choice();
  }

  private static ExchangeController placed(ControlSettings settings) {
    return placed(settings, PARAMETERS, 4, 1);
  }

  private static ExchangeController placed(
      ControlSettings settings, int parameters, int machines, int hosted) {
    ExchangeController controller =
        new ExchangeController(settings, 1, bits -> (double) parameters * bits / Byte.SIZE);
    int[] machineOf = IntStream.range(0, machines * hosted).map(id -> id / hosted).toArray();
    controller.place(
        new Placement(machineOf, IntStream.of(machineOf).asLongStream().toArray()), 0, hosted, 1);
    return controller;
  }

  /** Draws 0, or a number of any magnitude up to a million. */
  private static int wide(RandomStream random) {
    return random.nextInt(1 << random.nextInt(21));
  }
}
