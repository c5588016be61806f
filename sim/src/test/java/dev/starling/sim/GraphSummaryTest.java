package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.RunSummariser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the measured and the predicted staleness in the summary of a run on a sparse graph. */
class GraphSummaryTest {
  private static final String RUN =
      "run.seed=1 run.learners=6 run.model=linear data.source=synthetic:two-means run.updates=0"
          + " run.seconds=6000 clock.kind=paced clock.update-rate=1 measuring.grid=1s"
          + " gossip.capacity=fixed gossip.rate=2 ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.topology=ring network.loss=0.3",
        "run.topology=star clock.speeds=[2,0.5,0.5]",
        "run.topology=star clock.speeds=[2,0.5,0.5] gossip.capacity=law gossip.rate=0",
        "run.topology=grid gossip.protocol=exchange"
      })
  void shouldPredictWhatTheLearnersMeasure(String overrides) {
    MeasuredStaleness staleness =
        RunSummariser.summarise(Configured.run(RUN + overrides).measured(), "test", null, null)
            .staleness();

    assertThat(staleness.mean()).as("seed 1").isCloseTo(staleness.law(), withinPercentage(6));
    assertThat(staleness.lawIsBound()).isFalse();
  }
}
