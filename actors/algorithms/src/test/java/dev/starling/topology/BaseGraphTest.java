package dev.starling.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Base-(k+1) graphs against rounds worked out by hand from their definition (arXiv 2305.11420):
 * {@code a-b:w} is an edge with its weight, and who is not named keeps its value.
 */
class BaseGraphTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "3; 0-1:1/2 | 1-2:2/3 | 0-1:1/2",
        "5; 0-1:1/2 2-3:1/2 | 0-2:1/2 1-3:1/2 | 0-1:1/2 3-4:4/5 | 0-1:1/2 2-3:1/2 | 0-2:1/2 1-3:1/2",
        "6; 0-1:1/2 3-4:1/2 | 1-2:2/3 4-5:2/3 | 0-1:1/2 3-4:1/2 | 0-3:1/2 1-4:1/2 2-5:1/2",
        "7; 0-1:1/2 2-3:1/2 4-5:1/2 | 0-2:1/2 1-3:1/2 4-5:1/2 | 1-5:4/7 2-4:4/7 3-6:4/7"
            + " | 0-1:1/2 2-3:1/2 5-6:2/3 | 0-2:1/2 1-3:1/2 4-5:1/2"
      })
  void shouldPairLearnersAsTheDefinitionSays(int learners, String rounds) {
    assertThat(edges(BaseGraph.of(learners, 1))).isEqualTo(rounds);
  }

  @Test
  void shouldTakeTheSimpleGraphWhereThatIsAskedFor() {
    assertThat(edges(SimpleBaseGraph.of(6, 1)))
        .isEqualTo(
            "0-1:1/2 2-3:1/2 4-5:1/2 | 0-2:1/2 1-3:1/2 4-5:1/2 | 0-1:1/2 2-5:2/3 3-4:2/3"
                + " | 0-1:1/2 2-3:1/2 4-5:1/2 | 0-2:1/2 1-3:1/2 4-5:1/2");
  }

  @Test
  void shouldFormCliquesWhereMoreThanOneNeighbourIsAllowed() {
    String first = "0-1:1/3 0-2:1/3 1-2:1/3 3-4:1/2";

    assertThat(edges(BaseGraph.of(5, 2))).isEqualTo(first + " | 1-4:3/5 2-3:3/5 | " + first);
    assertThat(edges(BaseGraph.of(7, 2)))
        .isEqualTo(
            "0-1:1/2 2-3:1/2 4-5:1/2 | 0-2:1/3 0-4:1/3 1-3:1/3 1-5:1/3 2-4:1/3 3-5:1/3"
                + " | 0-1:1/3 0-3:1/3 1-3:1/3 2-6:3/7 5-6:3/7"
                + " | 0-1:1/3 0-2:1/3 1-2:1/3 3-4:1/3 3-5:1/3 4-5:1/3");
  }

  /** Source: our own rounds of exact arithmetic from x_i = i. */
  @Test
  void shouldReachTheMeanByTheKnownSteps() {
    MixingRounds five = Averaging.rounds("base-graph", 5);
    assertStep(five, 1, .5, .5, 2.5, 2.5, 4);
    assertStep(five, 2, 1.5, 1.5, 1.5, 1.5, 4);
    assertStep(five, 3, 1.5, 1.5, 1.5, 3.5, 2);
    assertStep(five, 4, 1.5, 1.5, 2.5, 2.5, 2);
    assertStep(five, 5, 2, 2, 2, 2, 2);

    MixingRounds six = Averaging.rounds("base-graph", 6);
    assertStep(six, 1, .5, .5, 2, 3.5, 3.5, 5);
    assertStep(six, 2, .5, 1.5, 1, 3.5, 4.5, 4);
    assertStep(six, 3, 1, 1, 1, 4, 4, 4);
    assertStep(six, 4, 2.5, 2.5, 2.5, 2.5, 2.5, 2.5);

    MixingRounds seven = Averaging.rounds("base-graph", 7);
    assertStep(seven, 3, 1.5, 3.2143, 3.2143, 4.0714, 2.7857, 2.7857, 3.4286);
    assertStep(seven, 4, 2.3571, 2.3571, 3.6429, 3.6429, 2.7857, 3.2143, 3);
    assertStep(seven, 5, 3, 3, 3, 3, 3, 3, 3);
  }

  private static void assertStep(MixingRounds rounds, int count, double... expected) {
    assertThat(Averaging.averaged(rounds, count)).containsExactly(expected, within(5e-5));
  }

  /** Source: our own count, with the simple graph's in the last column. */
  @ParameterizedTest
  @CsvSource({
    "1,3,3,3",
    "1,5,5,5",
    "1,6,4,5",
    "1,7,5,5",
    "1,9,7,7",
    "1,10,6,7",
    "1,11,7,7",
    "1,12,5,7",
    "1,13,7,7",
    "1,15,7,7",
    "1,20,7,9",
    "1,21,9,9",
    "1,22,8,9",
    "1,23,9,9",
    "1,24,6,9",
    "1,25,9,9",
    "1,50,10,11",
    "1,100,11,13",
    "2,5,3,3",
    "2,7,4,4",
    "2,10,4,5",
    "2,25,6,6",
    "2,50,7,7",
    "2,100,8,9",
    "3,5,3,3",
    "3,7,3,3",
    "3,25,5,5",
    "3,100,6,7",
    "4,5,1,1",
    "4,6,2,2",
    "4,7,3,3",
    "4,25,2,2",
    "4,50,3,3",
    "4,100,3,3",
    "5,25,2,2",
    "5,100,3,3"
  })
  void shouldTakeTheKnownNumberOfRounds(int peers, int learners, int rounds, int simple) {
    assertThat(BaseGraph.of(learners, peers).count()).isEqualTo(rounds);
    assertThat(SimpleBaseGraph.of(learners, peers).count()).isEqualTo(simple);
  }

  /** 244 = 3⁵ + 1, where a logarithm of doubles loses a digit. */
  @Test
  void shouldKeepItsBoundsAtEveryNumberOfLearners() {
    for (int peers = 1; peers <= 5; peers++) {
      for (int learners = 1; learners <= 260; learners++) {
        GroupRounds simple = SimpleBaseGraph.of(learners, peers);
        GroupRounds graph = BaseGraph.of(learners, peers);
        String as = learners + " learners, k = " + peers;

        double bound = 2 * StrictMath.log(learners) / StrictMath.log(peers + 1) + 2;
        assertThat((double) simple.count()).as(as).isLessThanOrEqualTo(bound);
        assertThat(graph.count()).as(as).isLessThanOrEqualTo(simple.count());
        assertThat(largestDegree(graph)).as(as).isLessThanOrEqualTo(peers);
        assertThat(largestDegree(simple)).as(as).isLessThanOrEqualTo(peers);
      }
    }
  }

  private static int largestDegree(GroupRounds graph) {
    int largest = 0;
    for (int round = 0; round < graph.count(); round++) {
      for (int member = 0; member < graph.size(); member++) {
        largest = Math.max(largest, graph.row(member, round).degree());
      }
    }
    return largest;
  }

  private static String edges(GroupRounds graph) {
    List<String> rounds = new ArrayList<>();
    for (int round = 0; round < graph.count(); round++) {
      TreeMap<String, String> edges = new TreeMap<>();
      for (int member = 0; member < graph.size(); member++) {
        MixingRow row = graph.row(member, round);
        for (int index = 0; index < row.degree(); index++) {
          int other = row.neighbour(index);
          edges.put(
              Math.min(member, other) + "-" + Math.max(member, other), share(row.weight(index)));
        }
      }
      List<String> texts = new ArrayList<>();
      edges.forEach((edge, weight) -> texts.add(edge + ":" + weight));
      rounds.add(String.join(" ", texts));
    }
    return String.join(" | ", rounds);
  }

  /** As a fraction with the smallest denominator. */
  private static String share(double weight) {
    int below = 1;
    while (Math.abs(weight * below - Math.rint(weight * below)) > 1e-9) {
      below++;
    }
    return Math.round(weight * below) + "/" + below;
  }
}
