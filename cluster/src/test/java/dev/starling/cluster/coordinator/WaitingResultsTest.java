package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunPart;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WaitingResultsTest {
  private final VirtualNodes cluster = new VirtualNodes(1, 2);

  @Test
  void shouldDiscardTheOldestResultsBeyondTheBound() {
    List<String> ids =
        IntStream.rangeClosed(0, WaitingResults.MAX_RUNS).mapToObj(run -> "run" + run).toList();
    ids.forEach(this::finish);

    assertThat(cluster.waitingRuns()).isEqualTo(ids.subList(1, ids.size()));
    assertThat(cluster.follow("run0")).isEqualTo(new RunEvent.Unknown("run0"));
    assertThat(cluster.members)
        .allSatisfy(
            node ->
                assertThat(node.keptModels)
                    .containsKey(new RunPart("run1", 0))
                    .doesNotContainKey(new RunPart("run0", 0)));
  }

  @Test
  void shouldNotKeepFetchedResultsAfterATakeover() {
    finish("fetched");
    cluster.request(new CoordinatorMessage.Release(new RunPart("fetched", 0)));
    cluster.network.run(2);
    cluster.restartCoordinator();
    finish("next");

    assertThat(cluster.waitingRuns()).containsExactly("next");
    assertThat(cluster.members).allMatch(node -> node.keptModels.isEmpty());
  }

  private void finish(String runId) {
    cluster.submitDetached(runId);
    cluster.network.run(20);
  }
}
