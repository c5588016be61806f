package dev.starling.sim.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunMigration;
import dev.starling.sim.trial.VirtualTrials;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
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

  @Test
  void shouldMeanPlainGossipIfNoAlgorithmIsNamed() {
    TrialPlan plan =
        new TrialPlan(
            List.of("run.learners=8"),
            TrialMethod.GOSSIP,
            0,
            1,
            Set.of(),
            List.of(),
            0,
            null,
            RunMigration.CURRENT_VERSION);

    assertThat(plan.config(1).describe("trial").gossip().algorithm().name()).isEqualTo("gossip");
  }
}
