package dev.starling.sim.staleness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how staleness grows on sparser graphs at the same gossip rate. */
@Tag("compute")
class StalenessByTopologyTest {
  private static final int LEARNERS = 100;
  private static final int SEEDS = 10;

  /**
   * Source: a simulation of our own in another language; push gossip at λ = ln n, μ = 1. Of drawn
   * graphs it took one, and the means of single ones differ by 0.02.
   */
  @ParameterizedTest
  @CsvSource({
    "complete, 1.13, 0.02",
    "exponential, 1.27, 0.02",
    "random-regular:6, 1.42, 0.02",
    "random-regular:4, 1.71, 0.05",
    "torus, 2.01, 0.03",
    "ring, 10.98, 0.2"
  })
  void shouldMeetTheKnownMean(String topology, double mean, double tolerance) {
    StalenessExperiment experiment =
        StalenessExperiment.push(LEARNERS, StrictMath.log(LEARNERS))
            .withTrackedOrigins(LEARNERS)
            .with()
            .topology(topology)
            .window(new MeasuringWindow(60, 150, 0.5))
            .build();

    Estimate measured = SeedSweep.run(experiment, SEEDS, 2).measured(StalenessFigures::mean);

    assertThat(measured.mean())
        .as("%s, seeds 1 to 10", measured)
        .isCloseTo(mean, within(tolerance));
  }
}
