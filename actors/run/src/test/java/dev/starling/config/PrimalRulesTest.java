package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.algorithm.PrimalAveraging;
import dev.starling.run.RunDescription;
import dev.starling.stored.RunMigration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrimalRulesTest {
  private static final String LARGE =
      "data.source=synthetic:sine?samples=20000 data.split=iid run.learners=4 ";

  @Test
  void shouldBeTheDefaultForLargeIidDataAndWaitForNobody() {
    RunDescription run = config("").describe();

    assertThat(run.gossip().algorithmName()).isEqualTo("primal-gossip");
    assertThat(run.gossip().control().savesCpu()).isTrue();
    assertThat(run.clock().lead()).isZero();
    assertThat(run.limits().areUpdatesShared()).isTrue();
    assertThat(config("run.updates=2000").describe().steps().optimizer())
        .isEqualTo(config("run.learners=1 run.updates=2000").describe().steps().optimizer());
    assertThat(config("").warnings(RunCommand.TRAIN)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "data.source=digits, anchored-gossip",
    "data.split=quantity:0.5, anchored-gossip",
    "data.placement=local, anchored-gossip",
    "clock.kind=paced, anchored-gossip",
    "run.topology=ring, anchored-gossip",
    "gossip.capacity=fixed, anchored-gossip",
    "algorithm.max-lag=8, anchored-gossip",
    "network.bandwidth=1e6, anchored-gossip",
    "gossip.weight=0.25, gossip",
    "run.stages=2, gossip",
    "run.learners=1, gossip"
  })
  void shouldLeaveOtherRunsTheirAlgorithm(String key, String algorithm) {
    RunDescription.Gossip gossip = config(key).describe().gossip();

    assertThat(gossip.algorithmName()).isEqualTo(algorithm);
    assertThat(gossip.control().savesCpu()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"steps.tau=4", "gossip.staleness-target=1"})
  void shouldNotLengthenAnUpdateThatTheUserHasSet(String key) {
    RunDescription.Gossip gossip = config(key).describe().gossip();

    assertThat(gossip.algorithmName()).isEqualTo("primal-gossip");
    assertThat(gossip.control().exchanges()).isTrue();
    assertThat(gossip.control().savesCpu()).isFalse();
  }

  @Test
  void shouldNotBeWhatAutoMeansInAnExperiment() {
    RunConfig config = ExperimentConfig.load(keys("algorithm.name=auto"));

    assertThat(config.describe().gossip().algorithmName()).isEqualTo("anchored-gossip");
  }

  @Test
  void shouldDescribeTheSameRunFromItsStoredConfiguration(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("stored.conf"), config("").render());

    assertThat(RunConfig.load(Optional.of(file), List.of()).describe())
        .isEqualTo(config("").describe());
  }

  @Test
  void shouldAcceptItsSettingWhereTheHostHasOneCore() {
    assertThat(config("run.learners=1 algorithm.horizon=64").describe().gossip().algorithmName())
        .isEqualTo("primal-gossip");
  }

  @Test
  void shouldNotWarnOfTheTargetThatAnEarlierReleaseStored(@TempDir Path folder) throws IOException {
    String stored = config("algorithm.name=psgd gossip.staleness-target=1.0").render();
    Path file = Files.writeString(folder.resolve("config.conf"), stored);

    assertThat(RunConfig.load(Optional.of(file), List.of()).warnings(RunCommand.TRAIN)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "run.model=mlp:8, 0",
    "run.model=python:net.py:make, 1",
    "run.model=python:net.py:make algorithm.max-gain=auto, 1",
    "run.model=python:net.py:make algorithm.max-gain=0, 0",
    "run.model=mlp:8 algorithm.max-gain=3, 3"
  })
  void shouldGiveOnlyAModuleNoGainByDefault(String keys, int maxGain) {
    assertThat(config(keys).describe().gossip().algorithm().getInt(PrimalAveraging.MAX_GAIN))
        .isEqualTo(maxGain);
  }

  @ParameterizedTest
  @CsvSource({
    "run.seed=1, exchange",
    "run.topology=ring, exchange",
    "gossip.rate=5, exchange",
    "gossip.control=off gossip.max-staleness=0 algorithm.compression=none, exchange",
    "run.learners=1, gossip",
    "data.split=quantity:0.5, anchored-gossip"
  })
  void shouldKeepTheMeanOfTheStepsOfAModelsOwnOptimizer(String key, String algorithm) {
    RunConfig config = config("run.model=python:net.py:make?optimizer=adamw " + key);

    assertThat(config.describe().gossip().algorithmName()).isEqualTo(algorithm);
    assertThat(Recipe.of(config, Optional.empty())).containsEntry("algorithm.name", algorithm);
  }

  @ParameterizedTest
  @CsvSource({
    "run.model=python:net.py:make?optimizer=adamw, 0.25",
    "run.model=python:net.py:make?optimizer=adamw algorithm.name=gossip, 1",
    "algorithm.name=exchange, 1"
  })
  void shouldExchangeMoreOftenOnlyForAModelsOwnOptimizer(String keys, double target) {
    assertThat(Double.parseDouble(config(keys).rendered("gossip.staleness-target")))
        .isEqualTo(target);
  }

  @Test
  void shouldKeepTheGainOfARunThatWasStoredWithoutALimit() {
    Config stored = ConfigFactory.parseString(config("run.model=python:net.py:make").render());
    String key = "algorithm.max-gain";

    assertThat(RunMigration.ofRun(stored).getInt(key)).isOne();
    assertThat(RunMigration.ofRun(stored.withoutPath(key)).getInt(key)).isZero();
  }

  private static RunConfig config(String more) {
    return RunConfig.load(Optional.empty(), keys(more));
  }

  private static List<String> keys(String more) {
    return List.of((LARGE + more).strip().split(" +"));
  }
}
