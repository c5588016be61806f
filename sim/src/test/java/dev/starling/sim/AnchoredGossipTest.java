package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.config.RunConfig;
import dev.starling.run.LearningRates;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.summary.AnchorSummary;
import dev.starling.summary.RunSummariser;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Anchored gossip in virtual time, with the default seed. */
@Tag("compute")
class AnchoredGossipTest {
  private static final String SMALL =
      "data.source=digits run.model=softmax run.learners=8 run.updates=200 clock.kind=paced ";

  @Test
  void shouldBeTheDefaultWithBaselinesAtThePlainLearningRate() {
    RunDescription run = config("run.seed=7").describe();
    assertThat(run.gossip().algorithmName()).isEqualTo("anchored-gossip");
    assertThat(run.steps().stepSize()).isEqualTo(0.6);
    assertThat(LearningRates.ofBaselines(run).schedule().initialRate()).isEqualTo(0.3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "algorithm.name=gossip",
        "gossip.mixing=age",
        "gossip.weight=0.25",
        "gossip.capacity=freshest",
        "run.learners=1",
        "run.stages=2"
      })
  void shouldFallBackToPlainGossip(String keys) {
    RunDescription run = config(keys).describe();
    assertThat(run.gossip().algorithmName()).isEqualTo("gossip");
    assertThat(run.steps().stepSize()).isEqualTo(0.3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gossip.mixing=age", "gossip.protocol=exchange", "run.stages=2"})
  void shouldRefuseWhatOnlyPlainGossipHasWhenNamed(String key) {
    assertThatThrownBy(() -> config("algorithm.name=anchored-gossip " + key))
        .hasMessageContaining("--algorithm gossip");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.learners=8",
        "run.learners=2",
        "run.learners=1",
        "gossip.capacity=fixed gossip.rate=0 data.split=iid",
        "run.updates=20 data.split=iid",
        "algorithm.compression=rotated:4",
        "algorithm.compression=rotated:4 steps.optimizer=adam network.bandwidth=30e3",
        "run.seconds=12 churn.mean-up=4s churn.mean-down=1s churn.checkpoint=1s"
      })
  void shouldTrainAboutAsWellAsPlainGossipOrBetter(String keys) {
    assertThat(worstAccuracy(SMALL + "algorithm.name=anchored-gossip " + keys))
        .isGreaterThan(worstAccuracy(SMALL + "algorithm.name=gossip " + keys) - 0.03);
  }

  @ParameterizedTest
  @ValueSource(strings = {"steps.schedule=constant", "clock.speeds=[0.1,1,1,1]"})
  void shouldNotFollowTheLastPacedLearners(String key) {
    String keys =
        "run.model=softmax run.learners=16 run.updates=300 clock.kind=paced run.seed=1 "
            + key
            + " algorithm.name=";
    assertThat(worstAccuracy(keys + "auto")).isGreaterThan(worstAccuracy(keys + "gossip"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.learners=4 virtual.bursts=[0.5,0.5]",
        "run.learners=16 virtual.bursts=[0.5,0.5] data.split=sorted clock.lead=8 run.updates=800"
      })
  @Tag("long")
  void shouldLearnOnMoreMachinesThatRunAlternately(String machines) {
    assertLearnsAlternately(machines);
  }

  @Test
  void shouldLearnSortedDataOnMachinesThatRunAlternately() {
    assertLearnsAlternately("run.learners=4 virtual.bursts=[0.5,0.5] data.split=sorted");
  }

  @Test
  void shouldLearnOnTwoMachinesThatRunAlternately() {
    // The default lead of two learners also bounds their updates without a push, which would hide
    // the lack of the drift limit.
    assertLearnsAlternately("run.learners=2 virtual.bursts=[0.5,0.5]", " clock.lead=8");
  }

  @Test
  @Tag("long")
  void shouldLearnOnThreeMachinesThatRunAlternately() {
    // Three learners have the same bound as two.
    assertLearnsAlternately("run.learners=3 virtual.bursts=[0.33,0.33,0.33]", " clock.lead=8");
  }

  private static void assertLearnsAlternately(String machines) {
    assertLearnsAlternately(machines, "");
  }

  /** Plain gossip can be a little better here, as docs/algorithms.md states. */
  private static void assertLearnsAlternately(String machines, String withoutDriftLimit) {
    String keys = "run.seed=1 measuring.evaluation=1h " + machines;
    double plain = worstAccuracy(keys + " algorithm.name=gossip");
    assertThat(worstAccuracy(keys)).isGreaterThan(plain - 0.05);
    String pushes = keys + " gossip.between-machines=push";
    assertThat(worstAccuracy(pushes)).isGreaterThan(plain - 0.05);
    assertThat(worstAccuracy(pushes + " algorithm.max-drift=0" + withoutDriftLimit))
        .isLessThan(plain - 0.1);
  }

  /** With a low rate, all steps point the same way, and the drift is large but harmless. */
  @Test
  void shouldNotLowerARateThatSuitsPlainGossip() {
    String keys = "run.seed=1 run.learners=4 run.updates=300 data.split=iid steps.size=0.05";
    assertThat(worstAccuracy(keys))
        .isGreaterThan(worstAccuracy(keys + " algorithm.name=gossip") - 0.015);
  }

  @Test
  void shouldNotSlowAdamDown() {
    String keys =
        "run.seed=1 run.model=softmax run.updates=400 data.split=sorted steps.optimizer=adam";
    assertThat(worstAccuracy(keys))
        .isGreaterThan(worstAccuracy(keys + " algorithm.max-drift=0") - 0.015);
  }

  @Test
  void shouldTrainWithAdamUnderLabelSkew() {
    String adam = SMALL + "data.split=sorted steps.optimizer=adam";
    assertThat(worstAccuracy(adam)).isGreaterThan(worstAccuracy(adam + " algorithm.name=gossip"));
  }

  @Test
  void shouldReportTheLagAndThePendingSteps() {
    AnchorSummary anchor =
        RunSummariser.summarise(run(SMALL).measured(), "test", null, null).anchor();
    assertThat(anchor.lagUpdates()).isBetween(8.0, 16.0);
    assertThat(anchor.pendingSteps()).isBetween(0.1, 2.0);
  }

  private static double worstAccuracy(String keys) {
    return run(keys).measured().test().stream()
        .mapToDouble(score -> score.accuracy())
        .min()
        .orElseThrow();
  }

  private static VirtualOutcome run(String keys) {
    RunConfig config = config(keys);
    RunDescription run = config.describe("anchored");
    return VirtualRun.run(
        RunAssembly.open(run),
        VirtualOptionsReader.read(config.virtual(), run),
        VirtualRunListener.NONE);
  }

  private static RunConfig config(String keys) {
    return RunConfig.load(Optional.empty(), List.of(keys.strip().split(" +")));
  }
}
