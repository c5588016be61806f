package dev.starling.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GraphStalenessTest {
  private static final long SEED = 67;

  @TempDir private Path folder;

  /**
   * Closed forms at r = λ = 1. The reached arc of a ring grows at the rate λ, which gives n/2. The
   * hub of a star reaches a leaf after n − 1, and a leaf the hub after 1, which gives n − 1. The
   * complete graph has H(n−1), and an exchange halves each of these.
   */
  @ParameterizedTest
  @CsvSource({
    "ring, 2, PUSH, 1",
    "ring, 12, PUSH, 6",
    "ring, 16, EXCHANGE, 4",
    "directed-ring, 12, PULL, 6",
    "star, 12, PUSH, 11",
    "complete, 10, PUSH, 2.828968254",
    "complete, 10, EXCHANGE, 1.414484127"
  })
  void shouldBeExactOnSmallGraphs(String graph, int n, EdgeRates.Direction direction, double mean) {
    GraphStaleness predicted = GraphStaleness.of(rates(graph, n, direction), all(n), i -> 1, SEED);

    assertThat(predicted.mean()).isCloseTo(mean, within(1e-8));
    assertThat(predicted.relativeError()).isZero();
  }

  /** The closed forms n/2, n − 1 and H(n−1) again. */
  @ParameterizedTest
  @CsvSource({"ring, 200, 100", "star, 200, 199", "complete, 20, 3.547739657"})
  void shouldSampleLargeGraphsWithinItsStatedError(String graph, int n, double mean) {
    GraphStaleness predicted =
        GraphStaleness.of(rates(graph, n, EdgeRates.Direction.PUSH), all(n), i -> 1, SEED);

    assertThat(predicted.relativeError()).as("seed %d", SEED).isBetween(1e-4, 0.005);
    assertThat(predicted.mean())
        .as("seed %d", SEED)
        .isCloseTo(mean, withinPercentage(400 * predicted.relativeError()));
  }

  @Test
  void shouldAgreeWithTheRecursionOverHoldersAtUnequalRatesAndWeights() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("edges.txt"), "0 1 3\n1 2 1\n2 3 1\n3 4 2\n4 0 1\n0 3 1\n2 0 5\n");
    Topology graph = Topologies.parse("directed-edges:" + file, 5, SEED);
    EdgeRates rates = EdgeRates.of(graph, EdgeRates.Direction.PUSH, i -> 1.0 + i).orElseThrow();
    // By sender and receiver: the gossip rate 1 + i, shared in proportion to the file's weights.
    double[][] matrix = {
      {0, 0.75, 0, 0.25, 0}, {0, 0, 2, 0, 0}, {2.5, 0, 0, 0.5, 0}, {0, 0, 0, 0, 4}, {5, 0, 0, 0, 0}
    };
    int[] origins = {1, 2, 4};
    double expected = 0;
    for (int origin : origins) {
      for (int holder = 0; holder < 5; holder++) {
        expected += staleness(matrix, origin, 6.0 - origin, 1 << holder) / (3 * 4);
      }
    }

    assertThat(GraphStaleness.of(rates, origins, i -> 6.0 - i, SEED).mean())
        .isCloseTo(expected, within(1e-9));
    assertThat(GraphStaleness.sampled(rates, origins, i -> 6.0 - i, SEED).mean())
        .as("seed %d", SEED)
        .isCloseTo(expected, withinPercentage(1.2));
  }

  @Test
  void shouldDeclineAGraphWithTooManyEdges() {
    Topology graph = Topologies.parse("complete", 2_000, SEED);

    assertThat(EdgeRates.of(graph, EdgeRates.Direction.PUSH, i -> 1)).isEmpty();
  }

  /** The recursion v(S) as the class comment of {@link GraphStaleness} states it. */
  private static double staleness(double[][] matrix, int origin, double updateRate, int set) {
    if ((set & (1 << origin)) != 0) {
      return 0;
    }
    double sum = updateRate;
    double inflow = 0;
    for (int i = 0; i < matrix.length; i++) {
      for (int j = 0; j < matrix.length; j++) {
        if ((set & (1 << i)) == 0 && (set & (1 << j)) != 0 && matrix[i][j] > 0) {
          inflow += matrix[i][j];
          sum += matrix[i][j] * staleness(matrix, origin, updateRate, set | (1 << i));
        }
      }
    }
    return sum / inflow;
  }

  private static EdgeRates rates(String graph, int n, EdgeRates.Direction direction) {
    return EdgeRates.of(Topologies.parse(graph, n, SEED), direction, i -> 1).orElseThrow();
  }

  private static int[] all(int n) {
    return IntStream.range(0, n).toArray();
  }
}
