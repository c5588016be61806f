package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ValidationPoint;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlateauRuleTest {

  /** Validates every 10 updates, from {@code first} up to 10,000, and returns the first anneal. */
  private static Anneal firstAnneal(long first, int stepsPerUpdate, LongToDoubleFunction loss) {
    PlateauRule rule = new PlateauRule(100, stepsPerUpdate);
    List<ValidationPoint> curve =
        new ArrayList<>(List.of(new ValidationPoint(0, loss.applyAsDouble(0))));
    Anneal anneal = Anneal.NONE;
    for (long updates = first; updates <= 10_000 && !anneal.isPresent(); updates += 10) {
      curve.add(new ValidationPoint(updates, loss.applyAsDouble(updates)));
      anneal = rule.annealAfter(curve, updates);
    }
    return anneal;
  }

  @Test
  void shouldGoOnWhileTheLossFallsEvenIfTheInitialModelIsStillAhead() {
    assertThat(firstAnneal(10, 1, updates -> updates == 0 ? 0 : 100.0 / updates))
        .isEqualTo(Anneal.NONE);
  }

  @Test
  void shouldAnnealOnceTheLossHasLevelledOff() {
    LongToDoubleFunction loss = updates -> updates < 600 ? 1000 - updates : 400;
    assertThat(firstAnneal(10, 1, loss).fromUpdates()).isBetween(900L, 2400L);
  }

  @Test
  void shouldNotStopForOneLuckyValidation() {
    LongToDoubleFunction smooth = updates -> 1 + 10 / Math.sqrt(updates + 1.0);
    LongToDoubleFunction lucky = updates -> updates == 600 ? 1.3 : smooth.applyAsDouble(updates);
    assertThat(firstAnneal(10, 1, lucky)).isEqualTo(firstAnneal(10, 1, smooth));
    assertThat(firstAnneal(10, 1, lucky).fromUpdates()).isGreaterThan(3000);
  }

  @Test
  void shouldOutlastNoiseThatIsAsLargeAsTheGainOfAWindow() {
    for (int seed = 0; seed < 20; seed++) {
      RandomStream noise = RandomStream.named(seed, "noise", 0);
      LongToDoubleFunction loss =
          updates -> StrictMath.pow(updates + 1.0, -0.07) * (1 + 0.03 * noise.nextGaussian());
      assertThat(firstAnneal(10, 1, loss).fromUpdates())
          .as("seed %d", seed)
          .isBetween(2000L, 10_000L);
    }
  }

  /** Takes a loss per 100 updates from 0 on. The anneal begins at 600. */
  private static boolean prefersLast(double... losses) {
    List<ValidationPoint> curve =
        IntStream.range(0, losses.length)
            .mapToObj(i -> new ValidationPoint(100L * i, losses[i]))
            .toList();
    return new PlateauRule(100, 1)
        .prefersLast(
            curve,
            Collections.min(curve, Comparator.comparingDouble(ValidationPoint::loss)),
            curve.get(curve.size() - 1),
            new Anneal(600, 900));
  }

  @Test
  void shouldPreferTheAnnealedModelToALuckyOne() {
    double[] lucky = {30, 9, 8, 7.8, 6.8, 7.6, 8.1, 7.5, 7.4, 7.3};
    assertThat(prefersLast(lucky)).isTrue();
    assertThat(prefersLast(30, 9, 9, 8, 8, 8, 8, 5, 7, 6)).as("luck early in the anneal").isTrue();
  }

  @Test
  void shouldKeepTheBestModelOfARunThatOverfitsHoweverSteeplyItFell() {
    assertThat(prefersLast(30, 20, 5, 5.1, 5.2, 5.4, 5.6, 5.7, 5.8, 5.8)).isFalse();
    assertThat(prefersLast(30, 5, 5.1, 5.2, 5.4, 5.6, 5.7, 5.8, 5.8, 5.8)).isFalse();
  }

  @Test
  void shouldNotReplaceTheInitialModelNorChooseADivergedOne() {
    assertThat(prefersLast(5, 9, 9, 8, 8, 8, 8, 7, 6, 6)).isFalse();
    assertThat(prefersLast(30, 9, 9, 5, 8, 8, 8, 7, 7, Double.NaN)).isFalse();
  }

  @Test
  void shouldNotFollowTheLossOfSeparableClassesToZero() {
    assertThat(firstAnneal(10, 1, updates -> 0.01 / updates).fromUpdates()).isEqualTo(200);
  }

  @Test
  void shouldWeighTheGainAgainstTheEpochsThatItTook() {
    List<ValidationPoint> curve =
        List.of(
            new ValidationPoint(2000, 1),
            new ValidationPoint(2400, 1),
            new ValidationPoint(2700, 0.99),
            new ValidationPoint(3000, 1));
    assertThat(new PlateauRule(1000, 1).annealAfter(curve, 3000)).isEqualTo(Anneal.NONE);
    assertThat(new PlateauRule(200, 1).annealAfter(curve, 3000)).isEqualTo(new Anneal(3000, 4500));
  }

  @Test
  void shouldNotDecideOnTwoValidations() {
    assertThat(firstAnneal(10, 100, updates -> 1).fromUpdates()).isEqualTo(70);
  }

  @Test
  void shouldMakeTheLeastNumberOfStepsWhateverTheirNumberPerUpdate() {
    assertThat(firstAnneal(10, 1, updates -> 0).fromUpdates()).isEqualTo(200);
    assertThat(firstAnneal(10, 2, updates -> 0).fromUpdates()).isEqualTo(100);
  }

  @Test
  void shouldWaitForAWholeWindowAfterARestartWithoutState() {
    assertThat(firstAnneal(1000, 1, updates -> 1).fromUpdates()).isEqualTo(1500);
  }
}
