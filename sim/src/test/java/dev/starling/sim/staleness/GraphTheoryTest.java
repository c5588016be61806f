package dev.starling.sim.staleness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the prediction on sparse graphs with the simulator, over the seeds 1 to 20. */
class GraphTheoryTest {
  private static final int SEEDS = 20;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"ring", "star", "grid", "random-regular:4", "directed-edges"})
  void shouldPredictTwelveLearners(String graph) throws IOException {
    assertPredicted(push(graph, 12, 10_000));
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"ring", "star", "grid", "random-regular:4", "directed-edges"})
  void shouldPredictTwoHundredLearners(String graph) throws IOException {
    assertPredicted(push(graph, 200, graph.equals("star") ? 20_000 : 4_000));
  }

  @ParameterizedTest
  @ValueSource(strings = {"push", "pull", "exchange"})
  void shouldPredictUnequalRatesOfSomeOrigins(String scheme) throws IOException {
    assertPredicted(
        push("directed-edges", 12, 10_000)
            .withScheme(Scheme.parse(scheme))
            .withTrackedOrigins(5)
            .withUpdates(new RenewalLaw(RateProfile.parse("alternating:0.5:2"), 0.1))
            .withGossip(new RenewalLaw(RateProfile.parse("alternating:2:0.5"), 0)));
  }

  private StalenessExperiment push(String graph, int learners, double duration) throws IOException {
    return StalenessExperiment.push(learners, 1)
        .withWindow(MeasuringWindow.ofDuration(duration))
        .withTopology(graph.equals("directed-edges") ? graph + ":" + edgeFile(learners) : graph);
  }

  /** Writes a directed ring in which every third learner also has a heavier edge across. */
  private Path edgeFile(int learners) throws IOException {
    StringBuilder edges = new StringBuilder();
    for (int i = 0; i < learners; i++) {
      edges.append(i).append(' ').append((i + 1) % learners).append(" 1\n");
      if (i % 3 == 0) {
        edges.append(i).append(' ').append((i + learners / 2 + 1) % learners).append(" 2\n");
      }
    }
    return Files.writeString(folder.resolve("edges.txt"), edges);
  }

  /** Compares seed by seed, because a seed also draws the graph and the tracked origins. */
  private static void assertPredicted(StalenessExperiment experiment) {
    Estimate ratio =
        SeedSweep.run(experiment, SEEDS, 2)
            .estimate(outcome -> outcome.measured().mean() / outcome.theory().mean());

    assertThat(ratio.agreementWith(1, 1))
        .as("measured over predicted: %s, seeds 1 to %d", ratio, SEEDS)
        .isEqualTo(Estimate.Agreement.MET);
  }
}
