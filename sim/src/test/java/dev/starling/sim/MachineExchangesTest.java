package dev.starling.sim;

import static dev.starling.sim.Configured.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LaneCounter;
import dev.starling.random.RandomStream;
import dev.starling.summary.ControlSummary;
import dev.starling.summary.RunSummariser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The default between simulated machines: the paired exchange with drift correction. Spaces
 * separate the keys, so churn events are written with tabs.
 */
@Tag("compute")
class MachineExchangesTest {
  private static final double SECONDS = 2;
  private static final double STEPS_PER_SECOND = 1000;

  /** Four machines with label skew, and a model of several slices. */
  private static final String FOUR =
      "algorithm.name=anchored-gossip data.source=digits run.model=mlp:32 run.learners=4"
          + " machines.count=4 run.updates=0 run.seconds=2 measuring.grid=20ms ";

  /** A link needs the time of 20 steps for the 2,410 parameters at 8 bits. */
  private static final String SLOW = FOUR + "machines.bandwidth=[1.3e5] ";

  /** A model that costs little to train, for tests that ignore the accuracy. */
  private static final String CHEAP =
      "data.source=synthetic:linear run.model=linear data.split=ranges steps.size=0.01"
          + " steps.batch=1 ";

  /** Paced pushes reach about 0.55 in this time. */
  private static final double ACCURATE = 0.9;

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 4);
  }

  static IntStream furtherSeeds() {
    return IntStream.rangeClosed(5, 12);
  }

  @Test
  void shouldLoseLittleToOneMachineWithSeveralLearnersOnEach() {
    String twelve = "algorithm.name=anchored-gossip run.learners=12 run.updates=2000 run.seed=";
    double onThree =
        seeds()
            .mapToDouble(seed -> worstLoss(twelve + seed + " machines.count=3 machines.cores=4"))
            .sum();
    double onOne = seeds().mapToDouble(seed -> worstLoss(twelve + seed)).sum();

    assertThat(onThree).isLessThan(1.015 * onOne);
  }

  /** If the overshoot limit ignores the link's staleness, it lowers the learning rate in vain. */
  @Test
  void shouldLoseLittleToTheOvershootLimitWithOneLearnerPerMachine() {
    String three =
        "algorithm.name=anchored-gossip run.learners=3 machines.count=3 machines.bandwidth=[5e6]"
            + " virtual.step-time=0.3ms run.updates=500 gossip.max-staleness=10 run.seed=";
    double limited = seeds().mapToDouble(seed -> worstLoss(three + seed)).sum();
    double free =
        seeds().mapToDouble(seed -> worstLoss(three + seed + " algorithm.max-drift=0")).sum();

    assertThat(limited).isLessThan(1.02 * free);
  }

  /** If the drift correction keeps its full gain, the long run ends with the higher loss. */
  @Test
  void shouldGainFromALongRunUnderStrongLabelSkew() {
    assumeThat(Path.of("/usr/share/datasets/fashion-mnist"))
        .as("Debian's package dataset-fashion-mnist")
        .isDirectory();
    String three =
        "algorithm.name=anchored-gossip data.source=fashion-mnist run.learners=3 machines.count=3"
            + " machines.cores=1 virtual.step-time=0.1ms machines.latency=0.5ms run.updates=";

    assertThat(worstLoss(three + 20_000)).isLessThan(0.95 * worstLoss(three + 2000));
  }

  @Test
  void shouldCorrectTheDriftAlikeUnderAnyGenerousCapOfARunThatStopsEarly() {
    // Under such a cap, the cosine schedule is as good as constant.
    String target = SLOW + "run.until=accuracy:0.9 measuring.evaluation=50ms ";

    assertThat(worstLoss(target + "run.seconds=100000"))
        .isCloseTo(worstLoss(target + "steps.schedule=constant"), withinPercentage(1));
  }

  @Test
  void shouldKeepTrainingOnASlowLinkAndBeatThePacedPushes() {
    VirtualOutcome exchanged = run(SLOW);
    VirtualOutcome pushed = run(SLOW + "gossip.between-machines=push");

    assertThat(shareOfPossibleSteps(exchanged)).isGreaterThan(0.85);
    assertThat(shareOfPossibleSteps(pushed)).isLessThan(0.2);
    assertThat(Configured.worstAccuracy(exchanged))
        .isGreaterThan(ACCURATE)
        .isGreaterThan(Configured.worstAccuracy(pushed) + 0.1);
    ControlSummary control = ControlSummary.of(exchanged.measured().totals(), 1, 0);
    assertThat(control.bottleneck()).isEqualTo("bandwidth");
    assertThat(control.bits()).isLessThan(9);
    assertThat(exchanged.measured().totals().get(LaneCounter.LINK_BYTES) / 4.0 / SECONDS)
        .isBetween(0.7 * 1.3e5, 1.05 * 1.3e5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.learners=2 machines.count=2",
        "run.learners=4",
        "run.learners=12 machines.count=3 machines.cores=4"
      })
  void shouldHoldTheTargetStalenessOnALinkWithRoom(String cluster) {
    VirtualOutcome outcome = run(FOUR + CHEAP + "virtual.step-time=10ms run.seconds=20 " + cluster);

    assertThat(outcome.measured().staleness().meanVersions()).isBetween(0.6, 1.3);
    assertThat(ControlSummary.of(outcome.measured().totals(), 1, 0).bottleneck()).isEqualTo("none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2ms", "20ms"})
  @Tag("long")
  void shouldNotSlowDownForShorterLatencies(String latency) {
    shouldNotSlowDownForLatency(latency);
  }

  @ParameterizedTest
  @ValueSource(strings = "100ms")
  void shouldNotSlowDownForLatency(String latency) {
    VirtualOutcome outcome = run(FOUR + "machines.latency=" + latency);

    assertThat(shareOfPossibleSteps(outcome)).isGreaterThan(0.85);
  }

  @Test
  void shouldWaitForTheLinkOnlyToHoldABoundOnTheStaleness() {
    String poor = FOUR + CHEAP + "machines.bandwidth=[1e4] run.seconds=10 ";

    assertThat(run(poor).measured().staleness().meanVersions()).isGreaterThan(30);
    assertThat(run(poor + "gossip.max-staleness=10").measured().staleness().meanVersions())
        .isBetween(5.0, 13.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"data.split=sorted", "run.learners=8 machines.cores=2"})
  @Tag("long")
  void shouldLearnOnASlowLinkInFurtherConditions(String condition) {
    shouldLearnOnASlowLink(condition);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "steps.optimizer=adam gossip.max-staleness=0",
        "data.split=quantity:0.5",
        "run.learners=7 machines.count=3 machines.cores=3",
        "machines.transport=udp",
        "network.loss=0.05"
      })
  void shouldLearnOnASlowLink(String condition) {
    VirtualOutcome outcome = run(SLOW + condition);

    assertThat(Configured.worstAccuracy(outcome)).isGreaterThan(ACCURATE);
    assertThat(shareOfPossibleSteps(outcome)).isGreaterThan(0.85);
    assertThat(outcome.counters().get(LearnerCounter.FRAMES_MALFORMED)).isZero();
    assertThat(outcome.counters().get(LearnerCounter.QUARANTINES)).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "churn.events=0.5s\tcrash\t0;1s\tjoin\t0",
        "churn.events=0.5s\tcrash\t0;1s\tjoin\t0 churn.checkpoint=0.2s",
        "churn.events=0.5s\tleave\t1;1s\tjoin\t1 churn.detection=0.1s",
        "churn.events=1s\tjoin\t3",
        "churn.events=0.5s\tcrash\t0;1s\tjoin\t0 run.learners=8 machines.cores=2"
      })
  void shouldLetALearnerThatComesLateOrReturnsCatchUp(String churn) {
    VirtualOutcome outcome = run(SLOW + churn);

    assertThat(outcome.learners()).hasSize(churn.contains("learners=8") ? 8 : 4);
    assertThat(Configured.worstAccuracy(outcome)).isGreaterThan(ACCURATE);
    assertThat(shareOfPossibleSteps(outcome)).isGreaterThan(0.7);
  }

  @Test
  @Tag("long")
  void shouldMixASortedTableWithAdamToo(@TempDir Path folder) throws IOException {
    shouldMixASortedTableBeforeARunOfAutomaticLengthEnds("adam", folder);
  }

  @ParameterizedTest
  @ValueSource(strings = "sgd")
  void shouldMixASortedTableBeforeARunOfAutomaticLengthEnds(String optimizer, @TempDir Path folder)
      throws IOException {
    Random random = new Random(1);
    StringBuilder rows = new StringBuilder("a,b,y\n");
    for (int row = 0; row < 3000; row++) {
      double a = random.nextGaussian();
      double b = random.nextGaussian();
      boolean isFar = Math.abs(a) + Math.abs(b) + 0.3 * random.nextGaussian() > 2;
      rows.append(a).append(',').append(b).append(isFar ? ",far\n" : ",near\n");
    }
    String one =
        "algorithm.name=anchored-gossip data.split=sorted run.learners=3 run.seed=1 virtual.step-time=0.05ms steps.optimizer=%s data.source=%s"
            .formatted(optimizer, Files.writeString(folder.resolve("rows.csv"), rows));
    String three = one + " machines.count=3 machines.latency=10ms";
    double near = Configured.worstAccuracy(run(one)) - 0.02;

    assertThat(Configured.worstAccuracy(run(three))).isGreaterThan(near);
    assertThat(Configured.worstAccuracy(run(three + " gossip.max-staleness=0"))).isLessThan(near);
  }

  @Test
  void shouldLearnWithAdamWhileWaitingForASlowLink() {
    assertThat(Configured.worstAccuracy(run(SLOW + "steps.optimizer=adam")))
        .isGreaterThan(ACCURATE);
  }

  @Test
  void shouldGoOnWithoutAMachineThatHasCrashed() {
    VirtualOutcome outcome = run(SLOW + "churn.events=1s\tcrash\t0 churn.detection=0.2s");

    assertThat(outcome.learners()).hasSize(3);
    assertThat(Configured.worstAccuracy(outcome)).isGreaterThan(0.85);
    // The machines are up for 7 s in all.
    assertThat((double) outcome.counters().get(LearnerCounter.STEPS))
        .isGreaterThan(0.85 * 7 * STEPS_PER_SECOND);
  }

  @Test
  void shouldNotWaitForAMachineAtAQuarterOfTheSpeed() {
    VirtualOutcome outcome = run(SLOW + "clock.speeds=[0.25,1,1,1]");

    assertThat(shareOfPossibleSteps(outcome)).isGreaterThan(0.85 * 3.25 / 4);
    assertThat(Configured.worstAccuracy(outcome)).isGreaterThan(ACCURATE);
  }

  @Test
  void shouldBeAsAccurateAsPlainGossipIfMachinesStallInTurn() {
    String bursts = FOUR + "run.learners=2 machines.count=2 virtual.bursts=[0.5,0.5] ";

    assertThat(Configured.worstAccuracy(run(bursts)))
        .isGreaterThan(Configured.worstAccuracy(run(bursts + "algorithm.name=gossip")) - 0.02);
  }

  @ParameterizedTest
  @MethodSource("furtherSeeds")
  @Tag("long")
  void shouldFinishTheWorkOfFurtherRandomClusters(int seed) {
    shouldFinishTheWorkOfARandomCluster(seed);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldFinishTheWorkOfARandomCluster(int seed) {
    RandomStream random = RandomStream.named(seed, "cluster", 0);
    int machines = 2 + random.nextInt(5);
    int learners = machines + random.nextInt(3 * machines);
    String cluster =
        ("run.seed=%d run.learners=%d machines.count=%d machines.cores=%d machines.bandwidth=[%d]"
                + " machines.latency=%dms network.loss=0.%02d")
            .formatted(
                seed,
                learners,
                machines,
                1 + random.nextInt(3),
                10_000 << random.nextInt(12),
                random.nextInt(3) * random.nextInt(20),
                random.nextInt(2) * random.nextInt(20));

    VirtualOutcome outcome = run(FOUR + CHEAP + "run.seconds=60 run.updates=1000 " + cluster);

    assertThat(outcome.counters().get(LearnerCounter.STEPS))
        .as(cluster)
        .isEqualTo(1000L * learners);
    assertThat(outcome.counters().get(LearnerCounter.QUARANTINES)).as(cluster).isZero();
  }

  @Test
  void shouldRepeatARunFromItsSeed() {
    String keys = SLOW + "run.seconds=0.5 run.learners=6 network.loss=0.05 ";
    VirtualOutcome first = run(keys);
    VirtualOutcome second = run(keys);

    assertThat(second.traceHash()).isEqualTo(first.traceHash());
    assertThat(second.parameterHash()).isEqualTo(first.parameterHash());
    assertThat(run(keys + "run.seed=99").parameterHash()).isNotEqualTo(first.parameterHash());
  }

  private static double worstLoss(String keys) {
    return RunSummariser.summarise(run(keys).measured(), "test", null, null).loss().max();
  }

  private static double shareOfPossibleSteps(VirtualOutcome outcome) {
    return outcome.counters().get(LearnerCounter.STEPS)
        / (outcome.learners().size() * SECONDS * STEPS_PER_SECOND);
  }
}
