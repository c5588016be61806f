package dev.starling.ops.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.training.LiveLineTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrometheusTextTest {
  @Test
  void shouldNameWhatIsKnownAsPrometheusDoes() {
    RunBoard board = new RunBoard(new RunFacts("a-run", 4, List.of(), 0, false, 0, null));
    board.enter("training", true);
    board.add(
        MetricsRow.at(2.5, 10)
            .with(MetricsColumn.UPDATES_MIN, 9)
            .with(MetricsColumn.UPDATES_MAX, 11)
            .with(MetricsColumn.ACCURACY_MIN, 0.5)
            .with(MetricsColumn.ACCURACY_MEDIAN, 0.6)
            .with(MetricsColumn.ACCURACY_MAX, 0.7)
            .with(MetricsColumn.GOSSIP_BYTES, 1000)
            .with(MetricsColumn.PUSHES_SENT, 7)
            .with(MetricsColumn.PUSHES_MIXED, 6)
            .with(MetricsColumn.PUSHES_PARTIAL, 0)
            .with(MetricsColumn.PUSHES_LOST, 1)
            .with(MetricsColumn.PUSHES_BUSY, 0)
            .with(MetricsColumn.FRAMES_DROPPED, 3));
    assertThat(linesOf(board))
        .contains(
            "# TYPE starling_updates_total counter",
            "starling_updates_total 40.0",
            "starling_training 1.0",
            "starling_accuracy_ratio{of=\"min\"} 0.5",
            "starling_sent_bytes_total 1000.0")
        .noneMatch(line -> line.startsWith("starling_loss"));
  }

  @Test
  void shouldNeverLowerTheUpdatesOfARun() {
    RunBoard board = new RunBoard(new RunFacts("a-run", 20, List.of(), 0, false, 0, null));
    // Of the 20 learners, 16 are present, and have made 16 × 1,000 + 8 updates.
    board.add(LiveLineTest.progress(12, 1000, 0));
    board.add(MetricsRow.at(12, 1000.5));
    board.add(LiveLineTest.progress(13, 700, 0));
    board.add(MetricsRow.at(13, 700.5));
    assertThat(linesOf(board)).contains("starling_updates_total 16008.0");

    board.clear();
    board.add(MetricsRow.at(1, 2));
    assertThat(linesOf(board)).contains("starling_updates_total 40.0");
  }

  @Test
  void shouldTellNodesOfOneNameApartAndKeepThoseThatAreLost() {
    RunBoard board = new RunBoard(new RunFacts("a-run", 4, List.of(), 0, false, 0, null));
    List<NodeStatus> nodes =
        List.of(
            node("ward \"3\"", 1, true),
            node("ward \"3\"", 2, false),
            node("n5", 5, false),
            node("n5", 5, true));
    List<NodeStatus> lost = List.of(node("n4", 3, false));
    board.add(
        new ClusterStatus(
            nodes, lost, "", "", 4, 1, List.of(), List.of(), List.of(), "", List.of(), false,
            List.of(), List.of()));
    assertThat(linesOf(board))
        .contains(
            "starling_node_up{address=\"host:1\",node=\"ward \\\"3\\\"\"} 1.0",
            "starling_node_up{address=\"host:2\",node=\"ward \\\"3\\\"\"} 0.0",
            "starling_node_up{address=\"host:3\",node=\"n4\"} 0.0",
            "starling_node_up{address=\"host:5\",node=\"n5\"} 1.0");
    board.onSilence();
    assertThat(linesOf(board)).noneMatch(line -> line.startsWith("starling_node_up"));
  }

  @Test
  void shouldTellOfDivergedLearnersOnlyWhileTheyTrain() {
    RunBoard board = new RunBoard(new RunFacts("a-run", 4, List.of(), 0, false, 0, null));
    board.add(LiveLineTest.progress(12, 1000, 0));
    board.enter("training", true);
    assertThat(linesOf(board)).contains("starling_learners_diverged 0.0");
    board.enter("comparing", "Skip it");
    assertThat(linesOf(board)).noneMatch(line -> line.startsWith("starling_learners_diverged"));
  }

  private static NodeStatus node(String name, int port, boolean isReachable) {
    return new NodeStatus(name, "host:" + port, isReachable, "", 0, List.of());
  }

  private static List<String> linesOf(RunBoard board) {
    return new String(PrometheusText.of(board.reading()), StandardCharsets.UTF_8).lines().toList();
  }
}
