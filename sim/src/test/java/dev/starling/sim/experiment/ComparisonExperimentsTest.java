package dev.starling.sim.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.sim.trial.VirtualTrials;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ComparisonExperimentsTest {
  @Test
  void shouldRunEveryArmOfTheShortlistAndCompressOnWeakLinksWherePossible() {
    Experiment shortlist =
        ExperimentCatalogue.open("shortlist", List.of(), OptionalInt.empty(), new VirtualTrials());

    assertThat(shortlist.refused()).isEmpty();
    assertThat(shortlist.points())
        .filteredOn(
            point ->
                ((LearnerTrial) point.trial())
                    .plan()
                    .condition()
                    .contains("algorithm.compression=rotated:4"))
        .allMatch(point -> point.setting(shortlist.ranking().orElseThrow()).equals("links"))
        .extracting(SweepPoint::arm)
        .containsOnly("gossip", "gossip+ema", "anchored-gossip", "choco");
  }
}
