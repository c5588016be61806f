package dev.starling.ops.report.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.sweep.IneffectiveKeys;
import dev.starling.sim.trial.VirtualTrials;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BundledExperimentsTest {
  @ParameterizedTest
  @MethodSource("dev.starling.sim.experiment.ExperimentCatalogue#names")
  void shouldHaveRunsAndStateNoSettingThatHasNoEffect(String name) {
    Experiment experiment =
        ExperimentCatalogue.open(name, List.of(), OptionalInt.empty(), new VirtualTrials());

    assertThat(experiment.runs()).isPositive();
    assertThat(IneffectiveKeys.beforeRuns(experiment)).isEmpty();
  }
}
