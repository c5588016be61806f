package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ValidationPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import org.junit.jupiter.api.Test;

class PlateauRuleTest {

  /** Validates every 10 updates, from {@code first} up to 10,000, and returns the first anneal. */
  private static Anneal firstAnneal(long first, int stepsPerUpdate, LongToDoubleFunction loss) {
    List<ValidationPoint> curve =
        new ArrayList<>(List.of(new ValidationPoint(0, loss.applyAsDouble(0))));
    Anneal anneal = Anneal.NONE;
    for (long updates = first; updates <= 10_000 && !anneal.isPresent(); updates += 10) {
      curve.add(new ValidationPoint(updates, loss.applyAsDouble(updates)));
      anneal = new PlateauRule(100, stepsPerUpdate).annealAfter(curve, updates);
    }
    return anneal;
  }

  @Test
  void shouldGoOnWhileTheLossFallsEvenIfTheInitialModelIsStillAhead() {
    assertThat(firstAnneal(10, 1, updates -> updates == 0 ? 0 : 100.0 / updates))
        .isEqualTo(Anneal.NONE);
  }

  @Test
  void shouldAnnealOnceAThirdOfTheRunHasGainedNothing() {
    assertThat(firstAnneal(10, 1, updates -> updates < 600 ? 1000 - updates : 400))
        .isEqualTo(new Anneal(900, 1350));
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
