package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.gossiprate.ControlSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ControlRulesTest {
  private static final ControlSettings EXCHANGE =
      ControlSettings.ofExchange(true, 1, Double.POSITIVE_INFINITY);

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "run.seed=1, true, true, 4, true, true",
    "algorithm.name=gossip, true, true, 4, true, true",
    "algorithm.name=anchored-gossip, true, true, 4, true, true",
    "algorithm.compression=adaptive run.learners=100, true, true, 4, true, true",
    "algorithm.compression=none, true, false, 4, true, true",
    "steps.tau=1, true, true, 1, true, true",
    "clock.kind=paced gossip.control=on, true, true, 1, false, true",
    "data.split=iid, true, true, 40, true, true",
    "data.split=iid run.updates=100, true, true, 4, true, true",
    "data.split=iid run.updates=0 run.seconds=9, true, true, 64, true, true",
    "clock.lead=2, true, true, 1, true, false",
    "clock.lead=12, true, true, 3, true, false",
    "clock.lead=0, true, true, 4, true, false",
    "algorithm.name=gossip-learning, false, false, 1, false, false",
    "clock.kind=paced, false, false, 1, false, false",
    "gossip.control=off, false, false, 1, false, false",
    "gossip.capacity=fixed, false, false, 1, false, false",
    "algorithm.compression=half, false, false, 1, false, false",
    "run.topology=ring, false, false, 1, false, false",
    "algorithm.name=exchange, false, false, 1, false, false",
    "algorithm.name=dsgd, false, false, 1, false, false"
  })
  void shouldLeaveToThePacingControllerOnlyWhatIsNotSet(
      String overrides, boolean isOn, boolean bits, int length, boolean pace, boolean lead) {
    assertThat(control("gossip.between-machines=push " + overrides))
        .isEqualTo(new ControlSettings(isOn, bits, length, pace, lead, overrides.contains("iid")));
  }

  @Test
  void shouldStoreAutoAndReadItBack() throws IOException {
    String stored = load("run.seed=1").render();

    assertThat(stored)
        .contains("tau = auto", "lead = auto", "compression = \"auto\"", "control = \"auto\"");
    assertThat(reload(stored).describe().gossip().control())
        .isEqualTo(ControlSettings.ofExchange(true, 1, 7).relievingLanes());
  }

  @Test
  void shouldGiveFewLearnersTheirWiderLeadThoughItStaysAuto() throws IOException {
    assertThat(reload(load("run.learners=4").render()).describe().clock().lead()).isEqualTo(8);
    assertThat(load("run.learners=5").describe().clock().lead()).isEqualTo(2);
  }

  @Test
  void shouldRefuseAControllerThatTheRunCannotHave() {
    assertThatThrownBy(() -> load("gossip.control=on run.topology=ring"))
        .isInstanceOf(RunConfigException.class)
        .hasMessageContainingAll("gossip.control", "run.topology = complete");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.seed=1",
        "algorithm.name=anchored-gossip",
        "algorithm.compression=adaptive",
        "gossip.staleness-target=2",
        "clock.lead=0",
        "steps.optimizer=adam",
        "algorithm.name=gossip gossip.between-machines=exchange",
        "steps.tau=4 gossip.between-machines=exchange"
      })
  void shouldExchangeBetweenMachines(String overrides) throws IOException {
    assertThat(control(overrides + " gossip.max-staleness=0")).isEqualTo(EXCHANGE);
    assertThat(reload(load(overrides).render()).describe().gossip().control())
        .isEqualTo(control(overrides));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "algorithm.name=gossip",
        "steps.tau=1",
        "steps.atomic=true",
        "divergence.recovery=stay-out",
        "clock.lead=2",
        "clock.kind=paced",
        "clock.kind=paced gossip.control=on",
        "gossip.control=off",
        "gossip.capacity=fixed",
        "gossip.feedback=false",
        "gossip.mixing=age",
        "run.topology=ring",
        "run.stages=2 run.model=mlp:8,8",
        "algorithm.compression=half",
        "algorithm.name=dsgd algorithm.mixing=trimmed",
        "privacy.epsilon=1"
      })
  void shouldKeepPushesAndWarnThatTheStalenessBoundIsIdle(String overrides) {
    RunConfig config = load(overrides + " gossip.max-staleness=10");

    assertThat(config.describe().gossip().control().exchanges()).isFalse();
    assertThat(config.describe().gossip()).isEqualTo(load(overrides).describe().gossip());
    assertThat(config.warnings(RunCommand.TRAIN))
        .anyMatch(line -> line.matches(".*max-staleness.*is push.*"));
  }

  @Test
  void shouldKeepPushesAmongSites() {
    Map<String, String> keys = Map.of("algorithm.name", "anchored-gossip", "clock.kind", "natural");

    ControlSettings control = SiteConfig.load(keys, 3, 900, 5, false).describe().gossip().control();

    assertThat(control.isOn()).isTrue();
    assertThat(control.exchanges()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "clock.kind=paced gossip.control=on, clock.kind = natural",
    "run.topology=ring, gossip.control = on",
    "algorithm.compression=half, gossip.control = on",
    "algorithm.name=dsgd algorithm.mixing=trimmed, gossip.control = on",
    "gossip.mixing=age, gossip.mixing",
    "gossip.weight=0.3, gossip.weight"
  })
  void shouldRefuseAnExchangeThatWouldIgnoreAnotherKey(String overrides, String needed) {
    assertThatThrownBy(() -> load(overrides + " gossip.between-machines=exchange"))
        .isInstanceOf(RunConfigException.class)
        .hasMessageContainingAll("gossip.between-machines", needed);
  }

  @Test
  void shouldExchangeWholeParametersWithoutCompression() {
    assertThat(control("algorithm.compression=none"))
        .isEqualTo(ControlSettings.ofExchange(false, 1, 7).relievingLanes());
  }

  @Test
  void shouldPushWhenAStoredConfigurationIsReusedWithAnOptionThatNeedsIt() throws IOException {
    Path file = Files.writeString(folder.resolve("config.conf"), load("run.seed=1").render());

    RunConfig reused = RunConfig.load(Optional.of(file), List.of("run.topology=ring"));

    assertThat(reused.describe().gossip().control()).isEqualTo(ControlSettings.OFF);
  }

  @ParameterizedTest
  @CsvSource({
    "run.seed=1, 7",
    "run.mean-updates=5720, 20",
    "run.mean-updates=10, 2",
    "gossip.staleness-target=4, 8",
    "gossip.staleness-target=50, 100",
    "run.updates=30, 2",
    "run.updates=320, 20",
    "run.updates=30 data.split=iid, Infinity",
    "run.updates=30 gossip.max-staleness=0, Infinity",
    "run.updates=500, Infinity",
    "run.updates=2000, Infinity",
    "run.updates=0 run.seconds=5, Infinity",
    "data.split=iid, Infinity",
    "gossip.max-staleness=0, Infinity",
    "run.updates=2000 steps.optimizer=adam steps.size=0.001, 200",
    "steps.optimizer=adam steps.size=0.04, 5"
  })
  void shouldBoundTheStalenessOfNonIidDataByAShortOrAutomaticLengthAndByAdamsRate(
      String overrides, double steps) {
    assertThat(control(overrides).maxStaleness()).isEqualTo(steps);
  }

  @ParameterizedTest
  @CsvSource({
    "run.mean-updates=5000, true",
    "run.updates=30, true",
    "run.updates=2000, false",
    "run.updates=2000 steps.optimizer=adam, false",
    "run.updates=0 run.seconds=5 steps.optimizer=adam, false",
    "data.split=iid, false",
    "gossip.max-staleness=8, false"
  })
  void shouldRelieveLanesOnlyUnderTheDefaultBoundOfAShortOrAutomaticLength(
      String overrides, boolean relieves) {
    assertThat(control(overrides).relievesLanes()).isEqualTo(relieves);
  }

  @ParameterizedTest
  @CsvSource({
    "run.updates=60, true",
    "run.updates=500, false",
    "run.updates=60 data.split=iid, false",
    "run.updates=60 algorithm.name=gossip, false",
    "run.updates=60 run.topology=ring, false",
    "'run.updates=60 clock.speeds=[0.5,1]', false"
  })
  void shouldHoldBackPacedLearnersOfEqualSpeedOnlyInAShortNonIidRun(
      String overrides, boolean holds) {
    assertThat(load("clock.kind=paced " + overrides).describe().holdsPacedLearnersBack())
        .isEqualTo(holds);
  }

  @Test
  void shouldConvertTheStalenessBoundFromStepsToUpdates() {
    assertThat(control("gossip.max-staleness=10").maxStaleness()).isEqualTo(10);
    assertThat(
            control("gossip.max-staleness=10 steps.tau=4 gossip.between-machines=exchange")
                .maxStaleness())
        .isEqualTo(2.5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.5", "-1", "NaN", "soon"})
  void shouldRefuseAStalenessBoundThatIsNotAtLeastOneStep(String steps) {
    assertThatThrownBy(() -> load("gossip.max-staleness=" + steps))
        .isInstanceOf(RunConfigException.class)
        .hasMessageContaining("gossip.max-staleness");
  }

  @Test
  void shouldWarnOfAStalenessBoundInASimulationWithoutLinks() {
    assertThat(load("gossip.max-staleness=10").warnings(RunCommand.SIMULATE))
        .anyMatch(line -> line.matches(".*max-staleness.*machines.count.*"));
    RunConfig linked = load("gossip.max-staleness=10 machines.count=2");
    assertThat(linked.warnings(RunCommand.SIMULATE)).isEmpty();
  }

  private static ControlSettings control(String overrides) {
    return load(overrides).describe().gossip().control();
  }

  private static RunConfig load(String overrides) {
    return RunConfig.load(Optional.empty(), List.of(overrides.split(" ")));
  }

  private RunConfig reload(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("config.conf"), text);
    return RunConfig.load(Optional.of(file), List.of());
  }
}
