package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LaneCounter;
import dev.starling.random.RandomStream;
import dev.starling.summary.ControlSummary;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated machines, and their pacing controllers in the closed loop. */
@Tag("compute")
class MachinesTest {
  /** A tiny model, whose pushes cost as much as those of the default one. */
  private static final String TINY =
      "run.model=linear data.source=synthetic:linear data.split=ranges steps.size=0.01 steps.batch=1"
          + " algorithm.name=gossip gossip.between-machines=push machines.parameters=13000"
          + " measuring.grid=50ms ";

  private static final String THREE = TINY + "run.learners=15 machines.count=3 ";

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 3);
  }

  static IntStream furtherSeeds() {
    return IntStream.rangeClosed(4, 24);
  }

  @ParameterizedTest
  @MethodSource("furtherSeeds")
  @Tag("long")
  void shouldHoldTheTargetAndTheAmountOfWorkInFurtherRandomClusters(int seed) {
    shouldHoldTheTargetAndTheAmountOfWorkInARandomCluster(seed);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldHoldTheTargetAndTheAmountOfWorkInARandomCluster(int seed) {
    RandomStream random = RandomStream.named(seed, "cluster", 0);
    int machines = 2 + random.nextInt(5);
    int learners = machines + random.nextInt(7 * machines);
    String cluster =
        ("run.seed=%d run.learners=%d machines.count=%d machines.cores=%d machines.bandwidth=[%d]"
                + " machines.latency=%dms machines.parameters=%d network.loss=0.%02d"
                + " algorithm.name=%s data.split=%s")
            .formatted(
                seed,
                learners,
                machines,
                1 + random.nextInt(3),
                500_000 << random.nextInt(9),
                random.nextInt(3) * random.nextInt(20),
                1000 << random.nextInt(9),
                random.nextInt(2) * random.nextInt(20),
                seed % 2 == 0 ? "gossip" : "anchored-gossip",
                seed % 3 == 0 ? "iid" : "ranges");

    VirtualOutcome outcome =
        Configured.run(TINY + "run.updates=3000 virtual.step-time=2ms " + cluster);

    assertThat(outcome.measured().staleness().mean()).as(cluster).isBetween(0.6, 1.3);
    assertThat(outcome.counters().get(LearnerCounter.STEPS))
        .as(cluster)
        .isEqualTo(3000L * learners);
  }

  @Test
  void shouldFirstQuantizeThenLengthenTheUpdatesAndLastSlowDown() {
    ControlSummary ample = control(0);
    ControlSummary tight = control(6e6);
    ControlSummary weak = control(1.5e6);
    ControlSummary poor = control(1e5);

    assertThat(ample.bits()).isGreaterThan(28);
    assertThat(ample.bottleneck()).isEqualTo("none");
    assertThat(tight.bits()).isLessThan(20);
    assertThat(tight.stepsPerUpdate()).isLessThan(1.2);
    assertThat(weak.bits()).isLessThan(9);
    assertThat(weak.stepsPerUpdate()).isBetween(1.5, 4.0);
    assertThat(weak.slowedShare()).isLessThan(0.2);
    assertThat(poor.stepsPerUpdate()).isGreaterThan(3.8);
    assertThat(poor.slowedShare()).isGreaterThan(0.9);
  }

  @Test
  void shouldLengthenTheUpdatesFurtherInsteadOfSlowingDownWithIidData() {
    String run = THREE + "machines.bandwidth=[3e5] ";

    double skewedSeconds = Configured.run(run + "run.updates=1500").seconds();
    // Each learner makes only 200 long updates, so one run's staleness is 0.1 off the mean at
    // times.
    double meanStaleness = 0;
    for (int seed = 1; seed <= 3; seed++) {
      VirtualOutcome iid =
          Configured.run(run + "data.split=iid run.updates=12000 run.seed=" + seed);

      assertThat(iid.measured().totals().updateLength()).as("seed " + seed).isGreaterThan(16);
      assertThat(iid.seconds()).as("seed " + seed).isLessThan(skewedSeconds);
      meanStaleness += iid.measured().staleness().mean() / 3;
    }
    assertThat(meanStaleness).isLessThan(1.3);
  }

  @Test
  void shouldReportTheRateOfALinkThatSlowsFastLearnersDown() {
    VirtualOutcome outcome =
        Configured.run(THREE + "virtual.step-time=0.1ms machines.bandwidth=[2.5e6]");

    ControlSummary control = ControlSummary.of(outcome.measured().totals(), 1, 0);
    assertThat(control.bottleneck()).isEqualTo("bandwidth");
    assertThat(control.linkBudget()).isCloseTo(2.5e6, within(0.25 * 2.5e6));
  }

  @Test
  void shouldRegainItsSpeedWhenTheLinkRecovers() {
    String run = THREE + "run.updates=0 machines.bandwidth-period=10s ";
    String dip = run + "machines.bandwidth=[12.5e6,2.5e6,12.5e6] run.seconds=";
    VirtualOutcome whole = Configured.run(dip + 40);

    long inLastTenSeconds = steps(whole) - steps(Configured.run(dip + 30));

    assertThat(whole.measured().staleness().mean()).isLessThan(1.3);
    assertThat((double) inLastTenSeconds).isGreaterThan(0.9 * steps(Configured.run(dip + 10)));
  }

  @Test
  void shouldReportTheStalenessInStepsBesideTheLongerUpdates() {
    VirtualOutcome outcome = Configured.run(THREE + "machines.bandwidth=[2e5]");

    assertThat(
            outcome.measured().staleness().meanVersions() / outcome.measured().staleness().mean())
        .isCloseTo(outcome.measured().totals().updateLength(), within(0.3));
    assertThat(outcome.measured().totals().updateLength()).isGreaterThan(3);
    assertThat(outcome.measured().last().stalenessSteps())
        .isCloseTo(outcome.measured().last().stalenessRecent() * 4, withinPercentage(10));
  }

  @Test
  void shouldLeaveExplicitSettingsAloneAndOnlySlowDown() {
    VirtualOutcome outcome =
        Configured.run(THREE + "machines.bandwidth=[1e6] steps.tau=2 algorithm.compression=none");

    ControlSummary control = ControlSummary.of(outcome.measured().totals(), 2, 0);
    assertThat(control.bits()).isEqualTo(32);
    assertThat(control.stepsPerUpdate()).isEqualTo(2);
    assertThat(control.slowedShare()).isGreaterThan(0.9);
    assertThat(outcome.measured().staleness().mean()).isLessThan(1.3);
  }

  @Test
  void shouldCompressAmongMoreThan64Peers() {
    VirtualOutcome outcome =
        Configured.run(
            TINY
                + "run.learners=80 machines.count=80 machines.bandwidth=[1e6] run.updates=500"
                + " algorithm.compression=adaptive");

    assertThat(ControlSummary.of(outcome.measured().totals(), 1, 0).bits()).isLessThan(9);
    assertThat(outcome.measured().staleness().mean()).isLessThan(1.3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gossip.control=off",
        "algorithm.name=dsgd run.topology=ring",
        "algorithm.name=exchange"
      })
  void shouldShareTheLinkWithoutAController(String settings) {
    VirtualOutcome outcome =
        Configured.run(THREE + "machines.bandwidth=[1e6] run.updates=0 run.seconds=20 " + settings);

    double perMachine = outcome.measured().totals().get(LaneCounter.LINK_BYTES) / 3.0 / 20;
    assertThat(perMachine).isBetween(0.6e6, 1.05e6);
    assertThat(ControlSummary.of(outcome.measured().totals(), 1, 0)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"push", "exchange"})
  void shouldLearnWithAdamWhoseSecondMomentCrossesTheLinksToo(String betweenMachines) {
    VirtualOutcome outcome =
        Configured.run(
            "data.source=digits run.model=mlp:16 run.learners=10 run.updates=300 data.split=sorted"
                + " algorithm.name=anchored-gossip steps.optimizer=adam machines.count=2"
                + " machines.bandwidth=[1e6] gossip.between-machines="
                + betweenMachines);

    assertThat(outcome.counters().get(LearnerCounter.FRAMES_OUT_OF_ORDER)).isZero();
    assertThat(Configured.worstAccuracy(outcome)).isGreaterThan(0.8);
  }

  @ParameterizedTest
  @CsvSource({
    // The sender goes on 15 ms before the end, or 32 KiB, which are 33 ms at 1 MB/s.
    "TCP, 1e6, 1050, 1017",
    "TCP, 1e7, 105, 90",
    // 256 KiB are 262 ms at 1 MB/s, and 26 ms at 10 MB/s.
    "UDP, 1e6, 1030, 768",
    "UDP, 1e7, 103, 77"
  })
  void shouldLetATimeWaitForATcpLinkAndASizeForAUdpLink(
      MachineTransport transport, double bandwidth, double sentMs, double releasedMs) {
    MachineOptions options =
        MachineOptions.NONE.withTransport(transport).withBandwidths(List.of(bandwidth));
    Machine machine = new Machine(options, new int[] {0}, null);

    assertThat(machine.transmit(1_000_000, 0) / 1e6).isCloseTo(sentMs, within(0.5));
    assertThat(machine.release(0) / 1e6).isCloseTo(releasedMs, within(0.5));
  }

  @Test
  void shouldChargeLessCpuTimeForTcpThanForUdp() {
    String run = THREE + "gossip.control=off run.updates=300 ";
    double overUdp = Configured.run(run + "machines.transport=udp").seconds();
    double overTcp = Configured.run(run).seconds();

    assertThat(overTcp).isLessThan(0.7 * overUdp);
    assertThat(
            Configured.run(run + "machines.transport=udp machines.packet-time=0.003ms").seconds())
        .isCloseTo(overTcp, withinPercentage(1));
  }

  @Test
  void shouldShareTheCores() {
    String run = TINY + "run.learners=8 machines.count=1 machines.mix-time=0s run.updates=500 ";

    // 8 learners make 500 steps of 1 ms each.
    assertThat(Configured.run(run).seconds()).isCloseTo(4, within(0.2));
    assertThat(Configured.run(run + "machines.cores=2").seconds()).isCloseTo(2, within(0.2));
  }

  @Test
  void shouldGoOnWhileLearnersComeAndGo() {
    VirtualOutcome outcome =
        Configured.run(
            THREE
                + "machines.bandwidth=[1e6] run.updates=0 run.seconds=30 churn.mean-up=10s"
                + " churn.mean-down=2s");

    assertThat(outcome.measured().staleness().mean()).isLessThan(1.5);
  }

  @Test
  void shouldRefuseMachinesThatCannotExist() {
    assertThatThrownBy(() -> Configured.run(THREE + "machines.count=16"))
        .hasMessageContaining("machines.count must be at most the number of learners, 15");
    assertThatThrownBy(() -> Configured.run(THREE + "machines.regions=4"))
        .hasMessageContaining("machines.regions must be at most machines.count, 3");
    assertThatThrownBy(() -> Configured.run(THREE + "network.bandwidth=1e6"))
        .hasMessageContaining("use machines.bandwidth");
  }

  private static ControlSummary control(double bandwidth) {
    String link = "machines.bandwidth=[" + bandwidth + "]";
    return ControlSummary.of(
        Configured.run(THREE + "virtual.step-time=2ms run.updates=3000 " + link)
            .measured()
            .totals(),
        1,
        0);
  }

  private static long steps(VirtualOutcome outcome) {
    return outcome.counters().get(LearnerCounter.STEPS);
  }
}
