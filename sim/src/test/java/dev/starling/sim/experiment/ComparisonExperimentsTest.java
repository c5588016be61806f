package dev.starling.sim.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import dev.starling.params.SliceQuantizer;
import dev.starling.run.RunDescription;
import dev.starling.sim.MachineOptions;
import dev.starling.sim.VirtualOptionsReader;
import dev.starling.sim.trial.VirtualTrials;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("compute")
class ComparisonExperimentsTest {
  /** Shared, because opening it validates the configuration of every point. */
  private static Experiment shortlist;

  @BeforeAll
  static void openShortlist() {
    shortlist =
        ExperimentCatalogue.open("shortlist", List.of(), OptionalInt.empty(), new VirtualTrials());
  }

  @Test
  void shouldRunEveryArmOfTheShortlistAndCompressOnWeakLinksWherePossible() {
    assertThat(shortlist.refused()).isEmpty();
    assertThat(shortlist.points())
        .filteredOn(point ->
            ((LearnerTrial) point.trial())
                .plan()
                .condition()
                .contains("algorithm.compression=rotated:4"))
        .allMatch(point -> point.setting(shortlist.ranking().orElseThrow()).equals("links"))
        .extracting(SweepPoint::arm)
        .containsOnly("gossip", "gossip+ema", "anchored-gossip", "choco");
  }

  @Test
  void shouldKeepTheColumnsWithWhichTheShortlistWasReleased() {
    assertThat(shortlist.keys())
        .extracting(SweepKey::key)
        .containsExactlyInAnyOrder(
            "run.learners",
            "run.updates",
            "run.model",
            "run.topology",
            "data.source",
            "data.split",
            "clock.kind",
            "clock.update-rate",
            "clock.compute-delay",
            "algorithm.name",
            "measuring.grid",
            "measuring.ema-decay",
            "network.latency",
            "trial.step-sizes",
            "trial.step-size-factor",
            "trial.condition");
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 16})
  void shouldChargeTheRivalsOnSlowLinksForEightBits(int machines) {
    List<SweepPoint> points =
        shortlist.points().stream()
            .filter(point ->
                point.setting(shortlist.ranking().orElseThrow()).equals(machines + "-machines"))
            .toList();
    int parameters = (196 + 1) * 64 + (64 + 1) * 10;

    assertThat(points)
        .extracting(SweepPoint::arm)
        .containsExactly("anchored-gossip", "local-sgd", "vrl-sgd", "diloco");
    for (SweepPoint point : points) {
      RunConfig config = ((LearnerTrial) point.trial()).plan().config(point.firstSeed());
      RunDescription run = config.describe("trial");
      MachineOptions options = VirtualOptionsReader.read(config.virtual(), run).machines();
      assertThat(run.seed()).isEqualTo(11);
      assertThat(run.model()).isEqualTo("mlp:64");
      assertThat(run.learners()).isEqualTo(machines).isEqualTo(options.count());
      assertThat(options.parameters())
          .as(point.arm())
          .isEqualTo(run.gossip().isInRounds() ? SliceQuantizer.words(parameters, Byte.SIZE) : 0);
    }
  }

  @Test
  void shouldMeanPlainGossipIfNoAlgorithmIsNamed() {
    TrialPlan plan =
        new TrialPlan(
            List.of("run.learners=8"), TrialMethod.GOSSIP, 0, 1, Set.of(), List.of(), 0, null, 0);

    assertThat(plan.config(1).describe("trial").gossip().algorithm().name()).isEqualTo("gossip");
  }
}
