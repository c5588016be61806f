package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class IdleKeysTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '§',
      value = {
        "LOCAL § network.loss=0.9 § network.loss = 0.9 § use faults.loss with faults.enabled = true",
        "CLUSTER § network.latency=fixed:1 § network.latency = fixed:1 § use faults.delay",
        "CLUSTER § cluster.lanes=2 § cluster.lanes = 2 § starling node --lanes",
        "LOCAL § record.learner=1 § record.learner = 1 § only starling train",
        "RESUME § record.learner=1|network.loss=0.9 § record.learner = 1 § resumed run",
        "SITES § bounds.enabled=false § bounds.enabled = false § no data",
        "SIMULATE § faults.enabled=true|faults.egress=1e6 § faults.egress = 1e6 § use network.bandwidth",
        "EXPERIMENT § output.directory=out § output.directory = out § --out",
        "TRAIN § algorithm.name=dsgd|gossip.staleness-target=1 § gossip.staleness-target = 1 § use steps.tau",
        "TRAIN § algorithm.name=local-sgd|gossip.capacity=fixed|gossip.rate=5 § gossip.rate = 5 § algorithm.sync-period",
        "TRAIN § run.updates=10|run.epochs=3 § run.epochs = 3 § run.updates takes precedence",
        "SIMULATE § run.seconds=5|churn.events=9s leave 1 § churn.events = 9s leave 1 § ends at 5 s",
        "TRAIN § run.seconds=5|churn.events=1s leave 2; 9s leave 1; 9s join 3 § '9s leave 1' § ends at 5 s",
        "SIMULATE § run.seconds=5|network.partitions=1-2:0; 10-20:1 § '10-20:1' § ends at 5 s",
        "SIMULATE § run.seconds=15|machines.count=3|machines.bandwidth=[1e6,2e6,3e6] § after entry 2 § on all machines",
        "SIMULATE § run.learners=4|clock.speeds=[1,2,3,4,5,6] § entries 3, 6 § run.learners is 4",
        "TRAIN § run.learners=1|faults.enabled=true|faults.loss=0.5 § faults.loss = 0.5 § single learner",
        "SIMULATE § versions.tracked=4 § versions.tracked = 4 § versions.full-up-to",
        "SIMULATE § network.latency=none:0.1 § '0.1' § use fixed:SECONDS"
      },
      quoteCharacter = '"')
  void shouldNameASettingOnceWithItsCause(
      RunCommand command, String settings, String named, String cause) {
    assertThat(load(settings).warnings(command))
        .singleElement()
        .asString()
        .contains(named + " has no effect: ", cause);
  }

  @Test
  void shouldNameAnEventThatTheFinishedRunHasNotReached() {
    RunConfig config = load("run.updates=10|churn.events=1s leave 1; 9s leave 2");

    assertThat(config.warnings(RunCommand.SIMULATE)).isEmpty();
    assertThat(config.warningsAfter(RunCommand.SIMULATE, 10)).isEmpty();
    assertThat(config.warningsAfter(RunCommand.SIMULATE, 2))
        .singleElement()
        .asString()
        .endsWith("'9s leave 2' has no effect: the run ends at 2 s");
    assertThat(load("run.seconds=2|churn.events=9s leave 2").warningsAfter(RunCommand.SIMULATE, 2))
        .as("named before the run")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.learners=1",
        "algorithm.name=psgd",
        "run.epochs=3|clock.kind=paced",
        "run.learners=3|gossip.capacity=fixed|gossip.rate=5",
        "algorithm.name=primal-gossip|run.updates=5",
        "network.loss=0.0|clock.speeds=1.0|machines.latency=200us"
      })
  void shouldNameNeitherDefaultsNorDerivedValuesThatARunHasStored(String settings)
      throws IOException {
    RunConfig config = load(settings);
    Path stored = Files.writeString(folder.resolve("config.conf"), config.render());

    for (RunCommand command : RunCommand.values()) {
      assertThat(config.warnings(command)).isEmpty();
      assertThat(RunConfig.load(Optional.of(stored), List.of()).warnings(command)).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"TRAIN", "LOCAL", "CLUSTER"})
  void shouldNameAnyKeyOfSimulationsWithoutCheckingItsRange(RunCommand command) {
    for (Key<?> key : Keys.all()) {
      if (key.isSimulationOnly() && (key.isNumber() || key.type() == Key.Type.DURATION)) {
        String value = key.isNumber() ? "-7" : "-7s";

        assertThat(load("run.seconds=5|" + key.name() + "=" + value).idleKeys(command))
            .extracting(IdleKey::key)
            .containsExactly(key.name());
      }
    }
  }

  private static RunConfig load(String settings) {
    return RunConfig.load(Optional.empty(), List.of(settings.split("\\|")));
  }
}
