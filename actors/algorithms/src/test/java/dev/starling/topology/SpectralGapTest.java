package dev.starling.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpectralGapTest {
  @TempDir Path directory;

  /** Source: the eigenvalues of a circulant matrix, (1 + 2·cos(2π/n))/3, printed to five digits. */
  @ParameterizedTest
  @CsvSource({
    "4,0.33333", "5,0.53934", "8,0.80474", "16,0.94925",
    "25,0.97906", "36,0.98987", "64,0.99679", "100,0.99868"
  })
  void shouldMatchTheClosedFormOfTheRing(int learners, double printed) {
    double rho = rho("ring", learners);

    assertThat(rho).isCloseTo(printed, within(5e-6));
    assertThat(rho).isCloseTo((1 + 2 * StrictMath.cos(2 * Math.PI / learners)) / 3, within(1e-6));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 50})
  void shouldBeZeroWhereOneRoundAveragesAll(int learners) {
    assertThat(rho("complete", learners)).isZero();
    if (learners <= 3) {
      assertThat(rho("ring", learners)).isZero();
    }
  }

  /** Source: the star under Metropolis–Hastings weights has ρ = 1 − 1/n (BlueFog's star graph). */
  @ParameterizedTest
  @ValueSource(ints = {4, 9, 30})
  void shouldMatchTheClosedFormOfTheStar(int learners) {
    assertThat(rho("star", learners)).isCloseTo(1 - 1.0 / learners, within(1e-6));
  }

  /** Source: largest |1 + 2·cos(2πa/s) + 2·cos(2πb/s)|/5 over the modes of an s × s torus. */
  @ParameterizedTest
  @CsvSource({"4,0.6", "5,0.72361", "6,0.8", "8,0.88284", "10,0.92361"})
  void shouldMatchTheClosedFormOfTheTorus(int side, double printed) {
    assertThat(rho("torus", side * side)).isCloseTo(printed, within(5e-6));
  }

  /** Source: our own computation, for the weights of BlueFog's MeshGrid2DGraph. */
  @ParameterizedTest
  @CsvSource({"4,0.86864", "5,0.91621", "6,0.94209", "8,0.9677", "10,0.97947"})
  void shouldKnowTheGrid(int side, double printed) {
    assertThat(rho("grid", side * side)).isCloseTo(printed, within(5e-6));
  }

  /** Source: eigenvalues of the hypercube's adjacency matrix, τ − 2·j. */
  @ParameterizedTest
  @CsvSource({"4", "8", "64", "256"})
  void shouldMatchTheClosedFormOfTheHypercube(int learners) {
    double bits = Integer.numberOfTrailingZeros(learners);

    assertThat(rho("hypercube", learners)).isCloseTo(1 - 2 / (bits + 1), within(1e-6));
  }

  /** Source: our own computation; 1 − 2/(τ + 1) for even n (BlueFog's ExponentialTwoGraph). */
  @ParameterizedTest
  @CsvSource({
    "3,0",
    "4,0.333333",
    "5,0.25",
    "6,0.5",
    "7,0.353553",
    "8,0.5",
    "9,0.441787",
    "16,0.6",
    "25,0.510861",
    "31,0.562261",
    "32,0.666667",
    "33,0.6078",
    "64,0.714286",
    "100,0.75",
    "128,0.75"
  })
  void shouldKnowTheExponentialGraph(int learners, double printed) {
    assertThat(rho("exponential", learners)).isCloseTo(printed, within(1e-6));
  }

  /** Source: our own computation of ‖product over τ rounds − J‖₂. */
  @ParameterizedTest
  @CsvSource({
    "one-peer-exponential,3,0.25",
    "one-peer-exponential,5,0.202254",
    "one-peer-exponential,6,0.216506",
    "one-peer-exponential,7,0.125",
    "one-peer-exponential,12,0.209129",
    "one-peer-exponential,25,0.192116",
    "one-peer-exponential,16,0",
    "k-peer-exponential:2,5,0.111111",
    "k-peer-exponential:2,12,0"
  })
  void shouldTellHowFarAPeriodStaysFromTheMean(String spec, int learners, double printed) {
    assertThat(rho(spec, learners)).isCloseTo(printed, within(1e-6));
  }

  /** The closed form of circulant graphs and power iteration are two ways to one number. */
  @ParameterizedTest
  @CsvSource({"exponential,23", "one-peer-exponential,11", "d-equistatic:3,40", "ring,12"})
  void shouldComeToTheSameByPowerIteration(String spec, int learners) {
    MixingRounds rounds = Averaging.rounds(spec, learners);

    assertThat(rounds).isInstanceOf(CirculantRounds.class);
    assertThat(SpectralGap.iterated(rounds)).hasValueCloseTo(rho(spec, learners), within(1e-6));
  }

  /**
   * Source: the second eigenvalue of a large random k-regular graph is near 2·√(k−1) (Friedman), so
   * that ρ is near (1 + 2·√(k−1))/(k+1).
   */
  @ParameterizedTest
  @CsvSource({"4,0.893", "6,0.782", "10,0.636"})
  void shouldComeNearTheLimitOfLargeRegularGraphs(int degree, double limit) {
    for (long seed = 1; seed <= 3; seed++) {
      Topology topology = Topologies.parse("random-regular:" + degree, 2000, seed);

      assertThat(SpectralGap.rho(topology.rounds()))
          .as("seed %d", seed)
          .hasValueCloseTo(limit, within(0.015));
    }
  }

  /**
   * Source: EquiTopo's plots take M = 5·ln n; our own draws gave 0.42 to 0.48 one way and 0.28 to
   * 0.37 both ways, whatever n.
   */
  @ParameterizedTest
  @CsvSource({"100,23", "300,29", "1000,35"})
  void shouldMixAtARateThatDoesNotDependOnTheNumberOfLearners(int learners, int draws) {
    double oneWay = 0;
    double bothWays = 0;
    for (long seed = 1; seed <= 10; seed++) {
      oneWay += rho("d-equistatic:" + draws, learners, seed) / 10;
      bothWays += rho("u-equistatic:" + draws, learners, seed) / 10;
    }
    assertThat(oneWay).as("mean of seeds 1 to 10").isCloseTo(0.45, within(0.07));
    assertThat(bothWays).as("mean of seeds 1 to 10").isCloseTo(0.34, within(0.07));
  }

  /**
   * Source: with M = (8/(3ε²))·ln(2n/p) distances ρ is above ε with a probability of p at most
   * (EquiTopo, arXiv 2210.07881); here ε = p = ½.
   */
  @ParameterizedTest
  @CsvSource({"100,63", "300,75", "1000,88"})
  void shouldMixAtHalfTheRateWithAsManyDistancesAsTheBoundAsksFor(int learners, int draws) {
    int slow = 0;
    for (long seed = 1; seed <= 10; seed++) {
      slow += rho("d-equistatic:" + draws, learners, seed) > 0.5 ? 1 : 0;
    }
    assertThat(slow).as("of seeds 1 to 10").isLessThanOrEqualTo(5);
  }

  /** Weights 1/(degree + 1) on a path of three: the singular values of W − J, by hand. */
  @Test
  void shouldTakeTheLargestSingularValueWhereColumnsDoNotSumToOne() throws IOException {
    Path file = directory.resolve("path.edges");
    Files.write(file, List.of("0 1", "1 0", "1 2", "2 1"));

    // W − J = [[1,1,-2],[0,0,0],[-2,1,1]]/6: singular values 1/2 (on (1,0,-1)) and 1/√12.
    assertThat(rho("directed-edges:" + file, 3)).isCloseTo(0.5, within(1e-6));
  }

  private static double rho(String spec, int learners) {
    return rho(spec, learners, 1);
  }

  private static double rho(String spec, int learners, long seed) {
    return SpectralGap.rho(Topologies.parse(spec, learners, seed).rounds()).orElseThrow();
  }
}
