package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatedRateTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"gossip.rate=5", "gossip.rate=0", "gossip.rate=n"})
  void shouldFixTheRateThatAFileAnOverrideOrAnExperimentStates(String rate) throws IOException {
    String fixed = load("", rate + " gossip.capacity=fixed").render();

    assertThat(load(rate, "").render()).isEqualTo(fixed);
    assertThat(load("", rate).render()).isEqualTo(fixed);
    assertThat(ExperimentConfig.load(List.of(rate)).describe())
        .isEqualTo(ExperimentConfig.load(List.of(rate, "gossip.capacity=fixed")).describe());
  }

  @ParameterizedTest
  @CsvSource({
    "gossip.capacity=freshest, gossip.rate=5, freshest",
    "gossip.staleness-target=2, gossip.rate=5, fixed",
    "gossip.rate=5, gossip.staleness-target=2, law",
    "gossip.rate=5, gossip.capacity=law, law",
    "'', gossip.rate=0 gossip.capacity=law, law",
    "'', gossip.rate=5 gossip.staleness-target=auto, fixed"
  })
  void shouldKeepAStatedPolicyAndPreferAnOverrideToTheFile(
      String file, String overrides, String policy) throws IOException {
    assertThat(load(file, overrides).text("gossip.capacity")).isEqualTo(policy);
  }

  @ParameterizedTest
  @CsvSource({
    "'gossip { rate = 5, capacity = law }', '', gossip.capacity = law",
    "gossip.capacity=law, gossip.rate=5, gossip.capacity = law",
    "'', gossip.rate=5 gossip.capacity=law, gossip.capacity = law",
    "'', gossip.rate=5 gossip.staleness-target=2, gossip.staleness-target"
  })
  void shouldRefuseARateThatTheLawWouldIgnore(String file, String overrides, String other) {
    assertThatThrownBy(() -> load(file, overrides))
        .hasMessageContaining("gossip.rate = 5: contradicts " + other);
  }

  @Test
  void shouldTakeOnlyAnEditedRateFromAFileThatListsEveryKey() throws IOException {
    String all = load("", "algorithm.name=gossip gossip.control=off").render();

    assertThat(load(all, "").text("gossip.capacity")).isEqualTo("law");
    assertThat(load(all, "gossip.rate=5").text("gossip.capacity")).isEqualTo("fixed");
    assertThat(load(all + "gossip.rate=5", "").text("gossip.capacity")).isEqualTo("fixed");
  }

  @Test
  void shouldKeepTheLawOfAStoredRunThatHasIgnoredItsRate() throws IOException {
    RunDirectory run = RunDirectory.at(folder);
    Files.writeString(run.config(), load("", "").render() + "gossip.rate=5");
    Files.writeString(run.versions(), "starling 0.8.0\n");

    assertThat(RunConfig.open(run).text("gossip.capacity")).isEqualTo("law");
    assertThat(RunConfig.load(Optional.of(run.config()), List.of()).text("gossip.capacity"))
        .isEqualTo("law");
  }

  private RunConfig load(String file, String overrides) throws IOException {
    return RunConfig.load(
        Optional.of(Files.writeString(folder.resolve("my.conf"), file)),
        Stream.of(overrides.split(" ", -1)).filter(each -> !each.isEmpty()).toList());
  }
}
