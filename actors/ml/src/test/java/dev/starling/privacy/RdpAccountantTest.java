package dev.starling.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.util.CombinatoricsUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RdpAccountantTest {

  @ParameterizedTest(name = "{6}: q = {0}, sigma = {1}, {2} steps")
  @CsvSource({
    "0.04, 1.5, 2250, 1e-5, 7.32911117143, 3.9, the tests of Opacus",
    "0.0025, 1.3, 6000, 1e-5, 0.7242234026, 19, the tests of TensorFlow Privacy",
    "0.001, 1.0, 30000, 1e-7, 1.4154988495, 13, the tests of TensorFlow Privacy",
    "0.01, 0.7, 120, 1e-5, 3.2391922, 4.4, the tests of TensorFlow Privacy",
    "1, 4.530877117, 1, 1e-6, 1.0, 21.985, the tests of Google's dp-accounting"
  })
  void shouldReproduceAGoldenValueAtItsOrderAndFindNoLargerMinimum(
      double q, double sigma, long steps, double delta, double epsilon, double order, String from) {
    RdpAccountant accountant = RdpAccountant.EMPTY.plus(new SampledGaussian(q, sigma, steps));

    assertThat(accountant.epsilon(delta, order)).as(from).isCloseTo(epsilon, within(1e-6));
    assertThat(accountant.epsilon(delta))
        .isLessThanOrEqualTo(accountant.epsilon(delta, order))
        .isGreaterThan(0.97 * epsilon);
  }

  /** A person with k rows moves a full batch's sum by k·C, as one row does at σ / k. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void shouldGiveTheManualsEpsilonsForAPersonWithSeveralRows(int rowEpsilon) throws IOException {
    double delta = 1e-4;
    int steps = 100;
    double sigma =
        RdpAccountant.calibrate(new PrivacyBudget(rowEpsilon, delta), 1, steps).noiseMultiplier();
    List<String> figures = new ArrayList<>();
    for (int rows : new int[] {2, 5, 10, 20}) {
      double epsilon =
          RdpAccountant.EMPTY.plus(new SampledGaussian(1, sigma / rows, steps)).epsilon(delta);
      figures.add(String.format(Locale.ROOT, "%.1f", Math.ceil(10 * epsilon) / 10));

      double shift = rows * Math.sqrt(steps) / sigma;
      assertThat(exactDelta(shift, epsilon)).as("the figure is a bound").isLessThan(delta);
      if (rows >= 5) {
        assertThat(exactDelta(shift, rows * rowEpsilon)).as("k·ε is none").isGreaterThan(delta);
      }
    }
    assertThat(Files.readString(Path.of("../../docs/privacy.md")))
        .containsIgnoringWhitespaces(
            "ε = %d becomes %s and %s"
                .formatted(rowEpsilon, String.join(", ", figures.subList(0, 3)), figures.get(3)));
  }

  /** Returns δ(ε) between two unit normal distributions (Balle and Wang 2018, theorem 8). */
  private static double exactDelta(double shift, double epsilon) {
    NormalDistribution normal = new NormalDistribution(null, 0, 1);
    return normal.cumulativeProbability(shift / 2 - epsilon / shift)
        - StrictMath.exp(epsilon) * normal.cumulativeProbability(-shift / 2 - epsilon / shift);
  }

  /** The binomial expansion is exact at integer orders (arXiv 1908.10530, section 3.3). */
  @ParameterizedTest
  @CsvSource({"0.5, 0.1, 2", "0.999, 0.3, 3", "1e-6, 0.5, 8", "0.3, 50, 200", "0.01, 4, 64"})
  void shouldAgreeWithTheBinomialExpansionAtIntegerOrders(double q, double sigma, int order) {
    double moment = 0;
    for (int k = 0; k <= order; k++) {
      moment +=
          StrictMath.exp(
              CombinatoricsUtils.binomialCoefficientLog(order, k)
                  + k * StrictMath.log(q)
                  + (order - k) * StrictMath.log1p(-q)
                  + k * (k - 1.0) / (2 * sigma * sigma));
    }
    double expected = StrictMath.log(moment) / (order - 1);

    assertThat(new SampledGaussian(q, sigma, 1).rdp(order))
        .isCloseTo(expected, within(1e-9 * expected + 1e-14));
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1e-4, 1, 30",
    "1, 1e-4, 0.08, 200",
    "0.01, 1e-5, 0.5, 50",
    "8, 1e-5, 0.001, 2000",
    "100, 0.1, 1, 50"
  })
  void shouldFindTheLeastNoiseThatFitsABudget(double epsilon, double delta, double q, long steps) {
    PrivacyBudget budget = new PrivacyBudget(epsilon, delta);

    SampledGaussian found = RdpAccountant.calibrate(budget, q, steps);

    SampledGaussian less = new SampledGaussian(q, found.noiseMultiplier() * 0.998, steps);
    assertThat(RdpAccountant.EMPTY.plus(found).epsilon(delta)).isLessThanOrEqualTo(epsilon);
    assertThat(RdpAccountant.EMPTY.plus(less).epsilon(delta)).isGreaterThan(epsilon);
  }

  @Test
  void shouldComposeDifferentMechanisms() {
    // Gaussian mechanisms compose by the sum of 1/σ²: 1/9 + 1/16 = 1/2.4².
    RdpAccountant both =
        RdpAccountant.EMPTY.plus(new SampledGaussian(1, 3, 1)).plus(new SampledGaussian(1, 8, 4));

    assertThat(both.epsilon(1e-5))
        .isCloseTo(
            RdpAccountant.EMPTY.plus(new SampledGaussian(1, 2.4, 1)).epsilon(1e-5), within(1e-9));
    assertThat(RdpAccountant.EMPTY.epsilon(1e-5)).isZero();
  }

  @Test
  void shouldFindNoNoiseForABudgetThatIsSpent() {
    RdpAccountant spent = RdpAccountant.EMPTY.plus(new SampledGaussian(1, 1, 1));

    assertThat(spent.leastNoise(new PrivacyBudget(1, 1e-5), 1, 1)).isEmpty();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RdpAccountant.calibrate(new PrivacyBudget(0.01, 1e-300), 1, 1))
        .withMessageContaining("no noise is enough");
  }
}
