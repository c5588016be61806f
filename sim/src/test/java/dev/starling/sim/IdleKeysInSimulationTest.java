package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.IdleKey;
import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.run.RunAssembly;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the warnings against the simulator, which repeats a run bit for bit. */
class IdleKeysInSimulationTest {
  private static final List<String> SETTINGS =
      List.of(
          "gossip.rate=300",
          "gossip.staleness-target=5",
          "gossip.feedback=false",
          "gossip.weight=0.3",
          "clock.lead=1",
          "clock.update-rate=50",
          "steps.objective=per-learner",
          "run.topology=ring",
          "run.epochs=2",
          "virtual.step-time=2ms",
          "machines.bandwidth=[1e4]",
          "machines.latency=20ms",
          "network.loss=0.3");

  @ParameterizedTest
  @CsvSource({
    "algorithm.name=gossip",
    "algorithm.name=swift",
    "algorithm.name=dsgd",
    "algorithm.name=psgd",
    "algorithm.name=gossip clock.kind=paced",
    "algorithm.name=gossip gossip.capacity=fixed gossip.rate=500",
    "algorithm.name=gossip machines.count=1",
    "algorithm.name=gossip machines.count=2",
    "algorithm.name=gossip run.learners=1"
  })
  void shouldNameASettingIfAndOnlyIfItLeavesTheRunUnchanged(String base) {
    List<Long> without = hashes(config(base));

    for (String setting : SETTINGS) {
      RunConfig config = config(base + " " + setting);
      boolean isNamed =
          config.idleKeys(RunCommand.SIMULATE).stream()
              .map(IdleKey::key)
              .anyMatch(key -> setting.startsWith(key + "="));

      assertThat(isNamed).as(setting).isEqualTo(hashes(config).equals(without));
    }
  }

  private static RunConfig config(String settings) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "data.source=synthetic:linear?samples=200",
                "data.split=quantity:1",
                "run.model=linear",
                "run.learners=4",
                "run.updates=40",
                "steps.size=0.01",
                "steps.batch=4",
                "clock.speeds=[0.2,1]"));
    all.addAll(List.of(settings.split(" ")));
    return RunConfig.load(Optional.empty(), all);
  }

  private static List<Long> hashes(RunConfig config) {
    VirtualOutcome outcome =
        VirtualRun.run(
            RunAssembly.openForAllLearners(config.describe()),
            VirtualOptionsReader.read(config.virtual(), config.describe()),
            VirtualRunListener.NONE);
    return List.of(outcome.traceHash(), outcome.parameterHash());
  }
}
