package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.config.RunConfig;
import dev.starling.gossiprate.StalenessLaw;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A ring of n learners has the mean age n/(2λ); see {@code GraphStalenessTest}. */
class RunLawTest {
  @TempDir private Path folder;

  @Test
  void shouldPredictARingAndWaitFiveOfItsAges() {
    RunLaw law = RunLaw.of(ring());

    assertThat(law.staleness(3, 2)).isCloseTo(9, within(1e-9));
    assertThat(law.ageSeconds(2)).isCloseTo(3, within(1e-9));
    assertThat(law.burnInSeconds(2)).isCloseTo(15, within(1e-9));
  }

  @Test
  void shouldRequireNoRateWhereTheTargetAppliesBetweenNeighbours() {
    assertThat(RunLaw.of(ring()).requiredGossipRate(1)).isNaN();
  }

  @Test
  void shouldPredictNothingForAGraphThatLacksALearner() {
    assertThat(RunLaw.of(ring()).among(11).staleness(1, 1)).isNaN();
  }

  @Test
  void shouldKeepTheBurnInOfTheCompleteGraphWithoutAPrediction() {
    RunLaw law = RunLaw.of(ring("algorithm.name=dsgd"));

    assertThat(law.staleness(1, 1)).isNaN();
    assertThat(law.burnInSeconds(1)).isCloseTo(5 * StalenessLaw.harmonic(11), within(1e-9));
  }

  @Test
  void shouldPredictNothingOnceTheEdgeFileHasGone() {
    RunDescription run = ring().withTopology("edges:" + folder.resolve("gone.txt"));

    assertThat(RunLaw.of(run).staleness(1, 1)).isNaN();
  }

  private static RunDescription ring(String... overrides) {
    List<String> all =
        new ArrayList<>(List.of("run.learners=12", "run.topology=ring", "algorithm.name=gossip"));
    all.addAll(List.of(overrides));
    return RunConfig.load(Optional.empty(), all).describe();
  }
}
