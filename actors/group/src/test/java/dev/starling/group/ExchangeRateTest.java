package dev.starling.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.gossiprate.Placement;
import dev.starling.random.RandomStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExchangeRateTest {
  private static final int STEPS = 10_000;

  /** The law of ExchangeController: H(members − 1) / (2 · target). */
  @ParameterizedTest(name = "{0} members, target {1}")
  @CsvSource({"2, 4, 0.125", "4, 4, 0.2292", "64, 16, 0.1478"})
  void shouldBeginAtTheRateOfTheLaw(int members, int target, double perStep) {
    assertThat(perStep(rate(members, target, 2), target)).isCloseTo(perStep, withinPercentage(3));
  }

  @Test
  void shouldNeverBeginAlone() {
    assertThat(perStep(rate(1, 4, 2), 100)).isZero();
  }

  @Test
  void shouldCorrectTheLawByTheMeasuredStaleness() {
    assertThat(perStep(rate(2, 8, 2), 16)).isGreaterThan(2 * perStep(rate(2, 8, 2), 8));
    assertThat(perStep(rate(2, 8, 2), 4)).isLessThan(0.6 * perStep(rate(2, 8, 2), 8));
  }

  @ParameterizedTest(name = "{0} pushes per step")
  @ValueSource(doubles = {0.1, 1, 2, 64})
  void shouldCountAnExchangeAsTwoPushesAndBeginAtMostOnePerStep(double pushes) {
    double most = Math.min(1, pushes / 2);

    assertThat(perStep(rate(64, 1, pushes), 100)).isBetween(0.85 * most, 1.03 * most);
  }

  @Test
  void shouldNotMakeUpForTheExchangesThatASlowLinkHasMissed() {
    ExchangeRate rate = rate(2, 16, 2);
    rate.onSteps(STEPS);

    assertThat(rate.tryBegin()).isTrue();
    for (int step = 0; step < 8; step++) {
      rate.onSteps(1);
      assertThat(rate.tryBegin()).isFalse();
    }
  }

  private static ExchangeRate rate(int members, double target, double pushesPerStep) {
    MemberSettings settings = new MemberSettings(1, target, pushesPerStep, 0, 0, false);
    ExchangeRate rate = new ExchangeRate(settings, 1, RandomStream.named(1, "gaps", 0));
    int[] machineOf = IntStream.range(0, members).toArray();
    rate.place(new Placement(machineOf, LongStream.range(0, members).toArray()), 0);
    return rate;
  }

  private static double perStep(ExchangeRate rate, long staleness) {
    int begun = 0;
    for (int step = 0; step < STEPS; step++) {
      rate.onStaleness(staleness);
      rate.onSteps(1);
      while (rate.tryBegin()) {
        begun++;
      }
    }
    return (double) begun / STEPS;
  }
}
