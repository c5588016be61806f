package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.gossiprate.ControlSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlRulesTest {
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
  void shouldLeaveToTheControllerOnlyWhatIsNotSet(
      String overrides, boolean isOn, boolean bits, int length, boolean pace, boolean lead) {
    assertThat(load(overrides).describe().gossip().control())
        .isEqualTo(new ControlSettings(isOn, bits, length, pace, lead, overrides.contains("iid")));
  }

  @Test
  void shouldStoreAutoAndReadItBack() throws IOException {
    String stored = load("run.seed=1").render();

    assertThat(stored)
        .contains("tau = auto", "lead = auto", "compression = \"auto\"", "control = \"auto\"");
    assertThat(reload(stored).describe().gossip().control()).isEqualTo(ControlSettings.AUTO);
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

  private static RunConfig load(String overrides) {
    return RunConfig.load(Optional.empty(), List.of(overrides.split(" ")));
  }

  private RunConfig reload(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("config.conf"), text);
    return RunConfig.load(Optional.of(file), List.of());
  }
}
