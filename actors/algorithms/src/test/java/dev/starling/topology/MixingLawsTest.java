package dev.starling.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for every graph, at every number of learners, in every round. */
@Tag("compute")
class MixingLawsTest {
  private static final long SEED = 5;
  private static final int DRAWN_ROUNDS = 6;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "complete",
        "ring",
        "directed-ring",
        "grid",
        "torus",
        "star",
        "hypercube",
        "one-peer-hypercube",
        "exponential",
        "one-peer-exponential",
        "k-peer-exponential:2",
        "k-peer-exponential:4",
        "erdos-renyi",
        "erdos-renyi:0.5",
        "geometric",
        "random-regular:4",
        "small-world:4:0.3",
        "d-equistatic:4",
        "u-equistatic:3",
        "od-equidyn",
        "od-equidyn:3",
        "ou-equidyn",
        "ou-equidyn:3",
        "hyper-hypercube:4",
        "simple-base-graph",
        "simple-base-graph:3",
        "base-graph",
        "base-graph:2",
        "base-graph:5",
        "ceca",
        "ceca:1"
      })
  void shouldHoldForEveryNumberOfLearners(String spec) {
    int graphs = 0;
    for (int learners = 1; learners <= 130; learners++) {
      Topology topology;
      try {
        topology = Topologies.parse(spec, learners, SEED);
      } catch (IllegalArgumentException impossible) {
        assertThat(impossible).hasMessageContaining(spec.split(":", 2)[0]);
        continue;
      }
      graphs++;
      assertLaws(topology, spec + " of " + learners + ", seed " + SEED);
    }
    assertThat(graphs).as("numbers of learners that work").isGreaterThanOrEqualTo(8);
  }

  private static void assertLaws(Topology topology, String as) {
    MixingRounds rounds = topology.rounds();
    int size = topology.size();
    List<Set<Integer>> ever = new ArrayList<>();
    IntStream.range(0, size).forEach(i -> ever.add(new TreeSet<>()));
    int count = rounds.period() == 0 ? DRAWN_ROUNDS : rounds.period();
    boolean isSymmetric = true;
    for (int round = 0; round < count; round++) {
      double[][] w = Averaging.matrix(rounds, round);
      isSymmetric &= assertMatrix(w, rounds, as + ", round " + round);
      for (int i = 0; i < size; i++) {
        List<Integer> readers = readersOf(w, i);
        if (!sorted(rounds.readers(i, round)).equals(readers)) {
          assertThat(rounds.readers(i, round)).as(as + ", readers of " + i).isEqualTo(readers);
        }
        ever.get(i).addAll(readers);
      }
    }
    assertThat(rounds.isSymmetric()).as(as + ", symmetric").isEqualTo(isSymmetric);
    assertPushes(topology, ever, rounds.period() == 0, as);
  }

  /** Whether this round is symmetric. */
  private static boolean assertMatrix(double[][] w, MixingRounds rounds, String as) {
    double row = 0;
    double column = 0;
    double least = 0;
    double skew = 0;
    for (int i = 0; i < w.length; i++) {
      double rowSum = 0;
      double columnSum = 0;
      for (int j = 0; j < w.length; j++) {
        rowSum += w[i][j];
        columnSum += w[j][i];
        least = Math.min(least, w[i][j]);
        skew = Math.max(skew, Math.abs(w[i][j] - w[j][i]));
      }
      row = Math.max(row, Math.abs(rowSum - 1));
      column = Math.max(column, Math.abs(columnSum - 1));
    }
    assertThat(row).as(as + ", largest error of a row").isLessThan(1e-12);
    assertThat(column < 1e-12).as(as + ", columns sum to 1").isEqualTo(rounds.keepsMean());
    assertThat(least).as(as + ", least weight").isZero();
    return skew < 1e-12;
  }

  /** Learners push to all who ever read them; of drawn rounds only some were seen. */
  private static void assertPushes(
      Topology topology, List<Set<Integer>> ever, boolean isDrawn, String as) {
    boolean isComplete = true;
    for (int i = 0; i < topology.size(); i++) {
      int learner = i;
      int[] pushes =
          IntStream.range(0, topology.degree(i)).map(k -> topology.neighbour(learner, k)).toArray();
      if (isDrawn) {
        assertThat(new TreeSet<>(sorted(pushes))).as(as).hasSize(pushes.length).doesNotContain(i);
        assertThat(sorted(pushes)).as(as).containsAll(ever.get(i));
      } else if (!sorted(pushes).equals(List.copyOf(ever.get(i)))) {
        assertThat(sorted(pushes)).as(as).containsExactlyElementsOf(ever.get(i));
      }
      isComplete &= pushes.length == topology.size() - 1;
    }
    assertThat(topology.isComplete()).as(as).isEqualTo(isComplete);
  }

  private static List<Integer> readersOf(double[][] w, int learner) {
    List<Integer> readers = new ArrayList<>();
    for (int i = 0; i < w.length; i++) {
      if (i != learner && w[i][learner] > 0) {
        readers.add(i);
      }
    }
    return readers;
  }

  private static List<Integer> sorted(int... learners) {
    return Arrays.stream(learners).sorted().boxed().toList();
  }

  /** An average is claimed to be exact exactly where the product of a period is J. */
  @ParameterizedTest
  @CsvSource({
    "complete",
    "ring",
    "exponential",
    "one-peer-exponential",
    "k-peer-exponential:2",
    "k-peer-exponential:5",
    "one-peer-hypercube",
    "hyper-hypercube:6",
    "simple-base-graph:1",
    "simple-base-graph:2",
    "simple-base-graph:4",
    "base-graph:1",
    "base-graph:2",
    "base-graph:3",
    "base-graph:4",
    "base-graph:5",
    "d-equistatic:2",
    "u-equistatic:2",
    "star",
    "torus",
    "ceca"
  })
  void shouldAverageExactlyWhereItSaysSo(String spec) {
    for (int learners = 1; learners <= 100; learners++) {
      MixingRounds rounds;
      try {
        rounds = Topologies.parse(spec, learners, SEED).rounds();
      } catch (IllegalArgumentException impossible) {
        continue;
      }
      double farthest = 0;
      for (double[] column : Averaging.period(rounds)) {
        for (double entry : column) {
          farthest = Math.max(farthest, Math.abs(entry - 1.0 / learners));
        }
      }
      assertThat(farthest < 1e-9)
          .as("%s of %d is exact: %s", spec, learners, farthest)
          .isEqualTo(rounds.isExact());
    }
  }

  /** Only the offsets are stored, or nothing at all. */
  @Test
  void shouldAnswerForAMillionLearnersWithoutATable() {
    int million = 1_000_000;
    for (String spec :
        List.of(
            "complete",
            "ring",
            "directed-ring",
            "exponential",
            "one-peer-exponential",
            "k-peer-exponential:4",
            "d-equistatic:20",
            "od-equidyn",
            "ou-equidyn:20",
            "ceca")) {
      Topology topology = Topologies.parse(spec, million, SEED);

      int peer = topology.neighbour(million - 1, topology.degree(million - 1) - 1);
      assertThat(peer).as(spec).isBetween(0, million - 2);
      assertThat(topology.rounds().readers(7, 3)).as(spec).isNotNull();
    }
  }
}
