package dev.starling.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EdgeFileTest {
  @TempDir Path directory;

  /** Each is a ring of four, as networkx, spreadsheets and graph collections write it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "0 1 {}|1 2 {}|2 3 {}|3 0 {}",
        "0,1,{'color': '#f00'}|1,2,{}|2,3,{}|3,0,{}",
        "source,target|0,1|1,2|2,3|3,0",
        "\"from\";\"to\"|\"0\";\"1\"|1;2|2;3|3;0",
        "# FromNodeId ToNodeId|0\t1|1\t2|2\t3|3\t0",
        "% sym unweighted|0 1|1 2|2 3|3 0 # closed",
        "|  0 1|1  2||2 3|3 0|"
      })
  void shouldReadWhatOtherToolsWrite(String lines) throws IOException {
    MixingRounds rounds = read("edges:", 4, lines).rounds();

    assertThat(rounds.row(0, 0).neighbours()).containsExactly(1, 3);
    assertThat(rounds.row(2, 0).neighbours()).containsExactly(1, 3);
    assertThat(rounds.row(2, 0).weight(0)).isCloseTo(1.0 / 3, within(1e-15));
  }

  @Test
  void shouldTakeWeightsBelowOneInSumForMixingWeights() throws IOException {
    for (String lines :
        List.of(
            "0 1 0.5|1 2 0.25",
            "i j weight|0 1 0.5|1 2 0.25|2 1 0.25",
            "0 1 {'weight': 0.5}" + "|1 2 {'color': 'red', \"weight\": 0.25}")) {
      MixingRounds rounds = read("edges:", 3, lines).rounds();

      assertThat(Averaging.matrix(rounds, 0))
          .isDeepEqualTo(new double[][] {{0.5, 0.5, 0}, {0.5, 0.25, 0.25}, {0, 0.25, 0.75}});
      assertThat(rounds.keepsMean()).isTrue();
    }
  }

  /** w_ij = a_ij/(1 + max(s_i, s_j)), with sums 2, 5 and 3 of the edges. */
  @Test
  void shouldScaleLargerWeightsSoThatTheMeanStays() throws IOException {
    MixingRounds rounds = read("edges:", 3, "0 1 2|1 2 3").rounds();

    assertThat(rounds.row(1, 0).weight(0)).isCloseTo(2.0 / 6, within(1e-15));
    assertThat(rounds.row(2, 0).weight(0)).isCloseTo(3.0 / 6, within(1e-15));
    assertThat(rounds.row(0, 0).own()).isCloseTo(4.0 / 6, within(1e-15));
    assertThat(rounds.isSymmetric()).isTrue();
  }

  @Test
  void shouldPushAlongTheDirectionAndReadAgainstIt() throws IOException {
    Topology topology = read("directed-edges:", 3, "0 1|1 2 3|2 0|2 1");

    assertThat(topology.degree(2)).isEqualTo(2);
    assertThat(topology.neighbour(0, 0)).isEqualTo(1);
    MixingRounds rounds = topology.rounds();
    assertThat(rounds.row(1, 0).neighbours()).containsExactly(0, 2);
    assertThat(rounds.row(1, 0).weight(0)).isCloseTo(1.0 / 3, within(1e-15));
    assertThat(rounds.row(2, 0).weight(0)).isCloseTo(3.0 / 4, within(1e-15));
    assertThat(rounds.readers(2, 0)).containsExactly(0, 1);
    assertThat(rounds.keepsMean()).isFalse();
  }

  @Test
  void shouldRefuseADirectedGraphWithoutAWayBack() {
    assertThatThrownBy(() -> read("directed-edges:", 3, "0 1|1 2|2 1"))
        .hasMessageContaining("no path leads from learner 1 to learner 0;");
  }

  @Test
  void shouldRefuseADirectedGraphWithALearnerThatNobodyPushesTo() {
    assertThatThrownBy(() -> read("directed-edges:", 3, "0 1|1 0|2 1"))
        .hasMessageContaining("no path leads from learner 0 to learner 2;");
  }

  @Test
  void shouldRefuseAnEdgeOfTwoWeights() {
    assertThatThrownBy(() -> read("edges:", 2, "0 1 2|1 0 3"))
        .hasMessageContaining("graph.edges: the edge between 0 and 1 weighs 2.0 and then 3.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1 1", "1 01", "+1 1", "0 -0"})
  void shouldRefuseASelfLoopHoweverItsEndsAreSpelled(String loop) {
    for (String kind : List.of("edges:", "directed-edges:")) {
      assertThatThrownBy(() -> read(kind, 2, "0 1|1 0|" + loop))
          .hasMessageContaining("line 3")
          .hasMessageContaining("cannot be its own neighbour");
    }
  }

  /** Each is 0 → 1 → 2 → 0, with weight 3 on the edge to 2. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "target,source,weight|1,0,1|2,1,3|0,2,1",
        "weight a b|1 0 1|3 1 2|1 2 0",
        "# dst src weight|1 0 1|2 1 3|0 2 1",
        ",from,to,weight|0,0,1,1|1,1,2,3|2,2,0,1",
        "Source,Target,Type,Id,Label,Weight|0,1,Directed,7,,1|1,2,Directed,8,,3|2,0,Directed,9,,1",
        "3|0 1|1 2 3|2 0"
      })
  void shouldFindTheColumnsByTheirNames(String lines) throws IOException {
    Topology topology = read("directed-edges:", 3, lines);

    assertThat(topology.neighbour(0, 0)).isEqualTo(1);
    assertThat(topology.rounds().row(2, 0).weight(0)).isCloseTo(3.0 / 4, within(1e-15));
  }

  @Test
  void shouldRefuseValuesThatTheHeaderDoesNotName() {
    assertThatThrownBy(() -> read("edges:", 3, "from,to|1,0,1|2,1,2"))
        .hasMessageContaining("line 2: it has 3 values, but the header names 2 columns");
  }

  @Test
  void shouldNameTheNumberOfLearnersThatTheFileHas() {
    assertThatThrownBy(() -> read("edges:", 16, "0 1|1 2|2 0"))
        .hasMessageEndingWith("The file has 3 learners: use --learners 3");
  }

  @Test
  void shouldAnswerRandomLinesWithAGraphOrTheNameOfTheFile() throws IOException {
    String[] parts = "0 1;1,0;2;|;|;|;,; ;#;to;from;weight;id;a;{;};\"".split(";", -1);
    for (int seed = 0; seed < 300; seed++) {
      RandomStream random = RandomStream.named(seed, "edges", 0);
      StringBuilder lines = new StringBuilder();
      for (int i = random.nextInt(8); i > 0; i--) {
        lines.append(parts[random.nextInt(parts.length)]).append(' ');
      }
      try {
        assertThat(read("edges:", 2, lines + "|0 1").degree(0)).as("seed %d", seed).isEqualTo(1);
      } catch (IllegalArgumentException refused) {
        assertThat(refused).as("seed %d", seed).hasMessageContaining("graph.edges");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "time,source,target|0.5,0,1|2,1,2|3,,|4,0,1",
        "3|source;target;Timestamp|1;2;2|0;1;0.5|;;3|0;1;4",
        ",time,source,target|0,0.5,0.0,1.0|1,2,1.0,2.0|2,3,,|3,4,0.0,1.0",
        "Time;Source;Target|0,5;0;1|2;1;2|3,0;;|4;0;1",
        "source\ttarget\ttime|0\t1\t0,5|1\t2\t2|\t\t3|0\t1\t4",
        "time,source,target|\"0,5\",0,1|2,1,2|3,,|4,0,1",
        "source,target,time,until|0,1,0.5,2|1,2,2,3|0,1,4,",
        "# source target seconds until|0 1 0.5 2|1 2 2 3|0 1 4 1e6"
      })
  void shouldLetAnEdgeExistFromItsTimeUntilTheNextOrItsEnd(String lines) throws IOException {
    ChangingTopology graph = (ChangingTopology) read("edges:", 3, lines);

    assertThat(
            DoubleStream.of(0, 0.5, 1.9, 2, 3, 3.9, 4, 1000)
                .mapToObj(seconds -> neighboursOfOne(graph.at(0, (long) (seconds * 1e9)))))
        .containsExactly("", "0", "0", "2", "", "", "0", "0");
    assertThat(neighboursOfOne(graph)).isEqualTo("02");
  }

  @Test
  void shouldRepeatTheRoundsAndLetAGraphLastUntilTheNextListedRound() throws IOException {
    ChangingTopology graph =
        (ChangingTopology) read("edges:", 3, "round,source,target,weight|0,0,1,0.25|2,1,2,0.5");

    assertThat(IntStream.range(0, 5).mapToObj(round -> neighboursOfOne(graph.at(round, 0))))
        .containsExactly("0", "0", "2", "0", "0");
    assertThat(Averaging.matrix(graph.rounds(), 5))
        .isDeepEqualTo(new double[][] {{1, 0, 0}, {0, 0.5, 0.5}, {0, 0.5, 0.5}});
    assertThat(Averaging.matrix(new InducedRounds(graph.rounds(), new int[] {1, 2}), 0))
        .isDeepEqualTo(new double[][] {{1, 0}, {0, 1}});
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '§',
      textBlock =
          """
          time,source,target|0,0,1|x,1,2            § line 3: "x" in the column time
          time,source,target|0,0,1|,1,2             § line 3: "" in the column time
          time,source,target|-1,0,1                 § line 2: "-1" in the column time
          time,source,target|2026-01-01,0,1         § line 2: "2026-01-01" in the column time
          time,source,target|1700000000,0,1         § line 2: "1700000000" in the column time
          time,source,target|46032.25,0,1|46033,1,2 § begins after more than an hour
          time;source;target;weight|2,5;0;1;        § line 2: "" is no weight
          time,source,target|0,0,1|1,,2             § line 3: "" is not a learner number
          time,source,target|0,0,1|1,2              § line 3: it has 2 values
          round,source,target|0.5,0,1               § line 2: "0.5" in the column round
          time,source,target,until|2,0,1,1          § line 2: the edge ends at 1
          time,round,source,target|0,0,0,1          § line 1: the header has the columns
          time,source,target|0,0,1                  § must be connected
          """)
  void shouldRefuseADamagedCellOfAChangingGraphWithItsLine(String lines, String message) {
    assertThatThrownBy(() -> read("edges:", 3, lines))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void shouldAnswerRandomTimedLinesWithAGraphOrTheNameOfTheFile() throws IOException {
    String[] cells = {"0", "1", "0", "1", "2.5", "", "1e9", "x"};
    for (int seed = 0; seed < 300; seed++) {
      RandomStream random = RandomStream.named(seed, "timed-edges", 0);
      StringBuilder lines =
          new StringBuilder(seed % 2 == 0 ? "time" : "round")
              .append(",until,source,target|0,,0,1|");
      for (int i = 0; i < 8; i++) {
        lines.append(cells[random.nextInt(cells.length)]).append(i % 4 == 3 ? '|' : ',');
      }
      try {
        ChangingTopology graph = (ChangingTopology) read("edges:", 2, lines.toString());
        assertThat(graph.at(0, 0).degree(0)).as("seed %d", seed).isEqualTo(1);
      } catch (IllegalArgumentException refused) {
        assertThat(refused).as("seed %d", seed).hasMessageContaining("graph.edges");
      }
    }
  }

  private static String neighboursOfOne(Topology graph) {
    return IntStream.range(0, graph.degree(1))
        .mapToObj(index -> Integer.toString(graph.neighbour(1, index)))
        .collect(Collectors.joining());
  }

  private Topology read(String kind, int learners, String lines) throws IOException {
    Path file = directory.resolve("graph.edges");
    Files.writeString(file, lines.replace('|', '\n'));
    return Topologies.parse(kind + file, learners, 1);
  }
}
