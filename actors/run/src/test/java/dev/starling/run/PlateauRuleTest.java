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
      anneal = PlateauRule.annealAfter(curve, updates, stepsPerUpdate);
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
        .isEqualTo(new Anneal(900, 1200));
  }

  @Test
  void shouldNotFollowTheLossOfSeparableClassesToZero() {
    assertThat(firstAnneal(10, 1, updates -> 0.01 / updates).fromUpdates()).isEqualTo(200);
  }

  @Test
  void shouldMakeTheLeastNumberOfStepsWhateverTheirNumberPerUpdate() {
    assertThat(firstAnneal(10, 1, updates -> 0).fromUpdates()).isEqualTo(200);
    assertThat(firstAnneal(10, 4, updates -> 0).fromUpdates()).isEqualTo(50);
  }

  @Test
  void shouldWaitForAWholeWindowAfterARestartWithoutState() {
    assertThat(firstAnneal(1000, 1, updates -> 1).fromUpdates()).isEqualTo(1500);
  }
}
