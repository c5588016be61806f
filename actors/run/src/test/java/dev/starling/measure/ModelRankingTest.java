package dev.starling.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.random.RandomStream;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ModelRankingTest {
  private static final int SAMPLES = 600;

  private final ModelRanking ranking = new ModelRanking();

  /** Ten learners of 85 % each, whose scores scatter by as much as two samples. */
  @Test
  void shouldStayWithALearnerWhereOnlyChanceMakesOneTheLast() {
    RandomStream chance = RandomStream.named(7, "accuracies", 0);
    Set<Integer> named = new HashSet<>();
    for (int evaluation = 0; evaluation < 40; evaluation++) {
      evaluate(
          IntStream.range(0, 10)
              .mapToDouble(i -> 0.85 + (chance.nextInt(5) - 2) / (double) SAMPLES)
              .toArray());
      WorstModel worst = ranking.worst(SAMPLES);
      assertThat(worst.isByChance()).isTrue();
      named.add(worst.learner());
    }
    assertThat(named).hasSizeLessThan(6);
  }

  @Test
  void shouldNameWhoIsClearlyWorseAndByHowMuch() {
    evaluate(0.9, 0.9, 0.7);
    WorstModel worst = ranking.worst(SAMPLES);
    assertThat(worst.learner()).isEqualTo(2);
    assertThat(worst.behind()).isCloseTo(0.2, within(1e-9));
    assertThat(worst.isByChance()).isFalse();
  }

  @Test
  void shouldHoldOneOfTwoAgainstTheOther() {
    evaluate(0.9, 0.7);
    assertThat(ranking.worst(SAMPLES).behind()).isCloseTo(0.2, within(1e-9));
  }

  @Test
  void shouldNameADivergedLearnerBeforeAllOthers() {
    evaluate(0.1, 0.9, 0.9);
    ranking.add(1, Double.NaN, Double.NaN, 10, true);
    assertThat(ranking.worst(SAMPLES))
        .returns(1, WorstModel::learner)
        .returns(true, WorstModel::isDiverged);
    ranking.forget(1);
    assertThat(ranking.worst(SAMPLES).learner()).isZero();
  }

  private void evaluate(double... accuracies) {
    for (int i = 0; i < accuracies.length; i++) {
      ranking.add(i, accuracies[i], 0.3, 10, false);
    }
  }
}
