package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.params.ParameterVector;
import dev.starling.topology.Topologies;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The search for the number of models, with learners that mix at once and see losses as told. */
class TeleportationSearchTest {
  private static final int LEARNERS = 16;
  private static final int LENGTH = 8;
  private static final long SEED = 7;

  private final List<TeleportationSearch> algorithms = new ArrayList<>();
  private final List<ParameterVector> models = new ArrayList<>();

  @AfterEach
  void giveMemoryBack() {
    algorithms.forEach(TeleportationSearch::close);
    models.forEach(ParameterVector::close);
  }

  /** Source: for each k* below n some k is at most k*, and above a quarter of it. */
  @Test
  void shouldTryANumberOfModelsNearAnyThatMayBeBest() {
    for (int learners = 1; learners < 400; learners++) {
      List<Integer> tried = TeleportationSearch.candidates(learners);
      assertThat(tried.stream().mapToInt(Integer::intValue).sum()).isLessThanOrEqualTo(learners);
      for (int best = 1; best < learners; best++) {
        int wanted = best;
        assertThat(tried).anyMatch(k -> k <= wanted && 4 * k > wanted);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"1", "2", "4", "8", "16"})
  void shouldGoOnWithTheNumberOfModelsThatDidBest(int best) {
    begin();
    for (int round = 0; round <= 2 * LENGTH; round++) {
      runRound(round, best);
    }
    // Each of the n models of round r has moved by what its ring says: the best ones are the mean.
    assertThat(models).allSatisfy(model -> assertThat(model.get(0)).isEqualTo(best));
    for (int round = 2 * LENGTH + 1; round < 3 * LENGTH; round++) {
      runRound(round, best);
      assertThat(algorithms.stream().filter(algorithm -> !algorithm.isIdle())).hasSize(best);
    }
  }

  private void begin() {
    AlgorithmSettings settings = TestSettings.of("teleportation-search", LENGTH, 1, 0);
    for (int learner = 0; learner < LEARNERS; learner++) {
      AlgorithmSetup setup = TestSettings.roundSetup(settings, new SgdOptimizer(0), 1, SEED);
      TeleportationSearch algorithm = new TeleportationSearch(setup);
      algorithm.restart(true);
      algorithm.graph(Topologies.exactMean(LEARNERS), learner);
      algorithms.add(algorithm);
      models.add(ParameterVector.allocate(1));
    }
  }

  /** A model of k on a ring becomes k, and has a loss of 0 where that is the best. */
  private void runRound(int round, int best) {
    List<List<RoundMixing>> mixings = algorithms.stream().map(each -> each.mixings(round)).toList();
    MovingRings tried = new MovingRings(LEARNERS, TeleportationSearch.candidates(LEARNERS), SEED);
    for (int learner = 0; learner < LEARNERS && round > 0 && round <= 2 * LENGTH; learner++) {
      if (!algorithms.get(learner).isIdle()) {
        int held = round > LENGTH ? LEARNERS : tried.rings().get(tried.ringOf(learner, round));
        algorithms.get(learner).observe(held == best ? 0 : 1);
        models.get(learner).set(0, held);
      }
    }
    for (int index = 0; index < mixings.get(0).size(); index++) {
      mix(mixings, index);
    }
  }

  /** Neighbours on a ring have the same model here, so only what goes to everybody is mixed. */
  private void mix(List<List<RoundMixing>> mixings, int index) {
    if (mixings.get(0).get(index).among() == RoundMixing.Among.NEIGHBOURS) {
      return;
    }
    try (ParameterVector mean = ParameterVector.allocate(1);
        ParameterVector offered = ParameterVector.allocate(1)) {
      double sum = 0;
      for (int learner = 0; learner < LEARNERS; learner++) {
        mixings.get(learner).get(index).offer().write(models.get(learner), offered);
        sum += offered.get(0);
      }
      mean.set(0, (float) (sum / LEARNERS));
      IntStream.range(0, LEARNERS)
          .forEach(i -> mixings.get(i).get(index).take().use(models.get(i), offered, mean));
    }
  }
}
