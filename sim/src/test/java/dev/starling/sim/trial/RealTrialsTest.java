package dev.starling.sim.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.config.RunConfig;
import dev.starling.measure.RunProgress;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.ChurnEvent;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.sim.VirtualOptionsReader;
import dev.starling.sim.VirtualRun;
import dev.starling.sim.VirtualRunListener;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.experiment.TrialMethod;
import dev.starling.sim.experiment.TrialPlan;
import dev.starling.sim.sweep.IneffectiveKeys;
import dev.starling.summary.RunMeasurements;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RealTrialsTest {

  private static final class UnusedNodes implements RealTrials.Nodes {
    @Override
    public String text() {
      return "no nodes";
    }

    @Override
    public RunMeasurements train(RunConfig config, BiConsumer<RunProgress, MetricsRow> reports) {
      throw new AssertionError("nothing may start");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sweep.network.bandwidth=1e6 | network.bandwidth has no counterpart in real time",
        "sweep.machines.count=2 | machines.count has no counterpart in real time",
        "sweep.trial.condition=slow: virtual.bursts=[0.5] | virtual.bursts has no counterpart",
        "sweep.network.loss=0.1 & sweep.faults.loss=0.1 & sweep.faults.enabled=true | cannot be combined with faults.loss",
        "measure=[decay] | decay is measured only in virtual time",
        "measure=[target-seconds] | set run.until",
        "sweep.trial.time=wall | virtual, real"
      })
  void shouldRefuseByNameWhatRealNodesCannotDo(String sets, String message) {
    assertThatThrownBy(() -> open(sets.split(" & "))).hasMessageContaining(message);
  }

  @Test
  void shouldWarnOfNoKeyThatHasACounterpartAndPredictNothingUnderADelay() {
    Experiment lossy = open("sweep.network.loss=0.1");
    Experiment late = open("sweep.faults.enabled=true", "sweep.faults.delay=fixed:0.1");

    assertThat(IneffectiveKeys.beforeRuns(lossy)).isEmpty();
    assertThat(IneffectiveKeys.beforeRuns(late)).isEmpty();
    assertThat(lossy.points().get(0).trial().mayPredict(lossy.figures().get(0))).isTrue();
    assertThat(late.points().get(0).trial().mayPredict(late.figures().get(0))).isFalse();
  }

  @Test
  void shouldInjectTheFaultsAndTheChurnOfTheSimulationWithTheSameSeed() {
    List<String> keys =
        List.of(
            "data.source=synthetic:two-means",
            "data.split=iid",
            "run.model=linear",
            "run.updates=0",
            "run.seconds=5",
            "clock.kind=paced",
            "network.loss=0.25",
            "network.latency=exponential:0.02",
            "churn.mean-up=2s",
            "churn.mean-down=1s");
    TrialPlan plan = new TrialPlan(keys, TrialMethod.GOSSIP, 0, 1, Set.of(), List.of(), 0, null, 0);
    RunDescription simulated = plan.config(7).describe();

    RunDescription real = RealCounterparts.config(plan, 7).describe();

    assertThat(real.faults())
        .isEqualTo(new RunDescription.Faults(0.25, "exponential:0.02", 0, "", 0, ""));
    long departures =
        VirtualRun.run(
                RunAssembly.open(simulated),
                VirtualOptionsReader.read(plan.config(7).virtual(), simulated),
                VirtualRunListener.NONE)
            .measured()
            .host()
            .churn()
            .departures();
    assertThat(real.churn().events())
        .filteredOn(event -> event.kind() == ChurnEvent.Kind.CRASH)
        .hasSize((int) departures);
  }

  private static Experiment open(String... sets) {
    return ExperimentCatalogue.open(
        "law-on-jvms",
        List.of(sets),
        OptionalInt.empty(),
        new RealTrials(new VirtualTrials(), new UnusedNodes()));
  }
}
