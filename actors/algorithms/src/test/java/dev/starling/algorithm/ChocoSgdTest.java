package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.topology.Topologies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Five models of ten numbers on a ring, of which each learner sends one at a time. */
class ChocoSgdTest {
  private static final int LEARNERS = 5;
  private static final int PARAMETERS = 10;

  /** Of top-k:0.1, by which the chosen step is multiplied. */
  private static final double BOLDNESS = 0.4;

  private static final double[] THIRDS = {1.0 / 3, 1.0 / 3};

  /** Source: numpy with these formulas, which leaves 1e-29 where float32 leaves its rounding. */
  @ParameterizedTest
  @CsvSource({"0.00148, 0.005, 0.2", "0.1, 0, 1e-10", "0.2, 0, 1e-10", "0.5, 100, 1e38"})
  void shouldMeetWhereTheStepIsSmallEnough(double size, double least, double most) {
    try (Ring ring = new Ring(size, "top-k:0.1")) {
      double before = ring.disagreement();
      ring.mix(2_000);
      double left = ring.disagreement() / before;
      assertThat(Double.isNaN(left) ? 1e37 : left).isBetween(least, most);
    }
  }

  @Test
  void shouldKeepTheMeanWhateverIsLeftOut() {
    try (Ring ring = new Ring(0.2, "top-k:0.1")) {
      double before = ring.mean();
      ring.mix(50);
      assertThat(ring.mean()).isCloseTo(before, within(1e-5));
    }
  }

  /** In the first round √u = |e|: the step is γ, or Γ·e where that is less. */
  @Test
  void shouldStepAsFarForLargeAsForSmallDifferences() {
    AlgorithmSettings settings = TestSettings.of("adagossip", 1, 0.1, 0);
    try (AdaGossip algorithm =
            new AdaGossip(TestSettings.roundSetup(settings, new SgdOptimizer(0), 3, 1));
        ParameterVector theta = ParameterVector.allocate(3);
        ParameterVector neighbours = ParameterVector.allocate(3);
        ParameterVector known = ParameterVector.allocate(3)) {
      neighbours.copyFrom(new float[] {5, -0.5f, 0.05f});
      algorithm.approach(theta, neighbours, known, 1);
      assertThat(theta.toArray()).containsExactly(new float[] {0.1f, -0.1f, 0.05f}, within(1e-5f));
      // Nothing moves what all agree on.
      algorithm.approach(theta, known, known, 1);
      assertThat(theta.toArray()).containsExactly(new float[] {0.1f, -0.1f, 0.05f}, within(1e-5f));
    }
  }

  @Test
  void shouldMixOnAGraphThatStaysWhenLearnersAreLost() {
    AlgorithmSettings defaults = AlgorithmRegistry.get("choco").configure(Map.of());
    try (ChocoSgd choco =
        new ChocoSgd(TestSettings.roundSetup(defaults, new SgdOptimizer(0), 9, 1))) {
      assertThat(choco.graph(Topologies.exactMean(6), 0).period()).isEqualTo(1);
    }
  }

  @Test
  void shouldRefuseMoreNeighboursThanModelsCanBeKeptOf() {
    AlgorithmSpec choco = AlgorithmRegistry.get("choco");
    assertThatThrownBy(
            () -> choco.requireFits(Topologies.parse("complete", 99, 0), choco.configure(Map.of())))
        .hasMessageStartingWith("choco needs at most 64 neighbours each")
        .hasMessageEndingWith("; random-regular:6 would do");
  }

  /** Consensus alone: nobody trains. */
  private static final class Ring implements AutoCloseable {
    private final List<ChocoSgd> algorithms = new ArrayList<>();
    private final List<ParameterVector> models = new ArrayList<>();
    private final List<ParameterVector> offers = new ArrayList<>();

    Ring(double size, String compression) {
      AlgorithmSettings settings =
          TestSettings.of("choco", 1, size / BOLDNESS, 0).compressedBy(compression);
      RandomStream random = RandomStream.named(1, "models", 0);
      for (int i = 0; i < LEARNERS; i++) {
        algorithms.add(
            new ChocoSgd(TestSettings.roundSetup(settings, new SgdOptimizer(0), PARAMETERS, 1)));
        models.add(ParameterVector.allocate(PARAMETERS));
        offers.add(ParameterVector.allocate(PARAMETERS));
        for (int at = 0; at < PARAMETERS; at++) {
          models.get(i).set(at, (float) random.nextGaussian());
        }
      }
    }

    void mix(int rounds) {
      for (int round = 0; round < rounds; round++) {
        for (int i = 0; i < LEARNERS; i++) {
          algorithms.get(i).mixings(round).get(0).offer().write(models.get(i), offers.get(i));
        }
        for (int i = 0; i < LEARNERS; i++) {
          try (ParameterVector mixed = ParameterVector.allocate(PARAMETERS)) {
            mixed.copyFrom(offers.get(i));
            List<ParameterVector> others =
                List.of(offers.get((i + 1) % LEARNERS), offers.get((i + LEARNERS - 1) % LEARNERS));
            ChocoSgd algorithm = algorithms.get(i);
            algorithm.rule().orElseThrow().mix(mixed, others, THIRDS);
            algorithm.mixings(round).get(0).take().use(models.get(i), offers.get(i), mixed);
          }
        }
      }
    }

    double mean() {
      double sum = 0;
      for (ParameterVector model : models) {
        for (int at = 0; at < PARAMETERS; at++) {
          sum += model.get(at);
        }
      }
      return sum / LEARNERS / PARAMETERS;
    }

    /** Σ_i ‖x_i − x̄‖². */
    double disagreement() {
      double sum = 0;
      for (int at = 0; at < PARAMETERS; at++) {
        double mean = 0;
        for (ParameterVector model : models) {
          mean += model.get(at) / LEARNERS;
        }
        for (ParameterVector model : models) {
          sum += (model.get(at) - mean) * (model.get(at) - mean);
        }
      }
      return sum;
    }

    @Override
    public void close() {
      algorithms.forEach(ChocoSgd::close);
      models.forEach(ParameterVector::close);
      offers.forEach(ParameterVector::close);
    }
  }
}
