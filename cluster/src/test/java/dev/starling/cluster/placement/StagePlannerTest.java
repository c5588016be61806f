package dev.starling.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.measure.NodeStrength;
import dev.starling.learning.stage.StageLoad;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StagePlannerTest {
  private static final StageLoad SMALL = new StageLoad(10, 1, 1);
  private static final StageLoad LARGE = new StageLoad(100, 10, 1);
  private static final NodeStrength USUAL = new NodeStrength(1000, 10, 10);

  @Test
  void shouldPutAStageWhereItFitsHoweverSlowThatIs() {
    assertThat(
            plan(
                1,
                List.of(SMALL, LARGE),
                new NodeStrength(50, 100, 0),
                new NodeStrength(100, 1, 0)))
        .containsExactly(0, 1);
  }

  @Test
  void shouldNotFillASmallNodeToGainSpeed() {
    assertThat(plan(1, List.of(SMALL, LARGE), new NodeStrength(110, 100, 10), USUAL))
        .containsExactly(0, 1);
  }

  @Test
  void shouldGiveEachCopyASlowNodeWithLittleToDo() {
    NodeStrength slow = new NodeStrength(1000, 1, 10);
    int[] plan = plan(2, List.of(SMALL, LARGE), slow, slow, USUAL, USUAL);
    assertThat(List.of(plan[0], plan[2])).containsExactlyInAnyOrder(0, 1);
  }

  @Test
  void shouldDoWithoutTheWeakestLinkWhereNodesAreToSpare() {
    assertThat(plan(1, List.of(SMALL, LARGE), new NodeStrength(1000, 10, 0.1), USUAL, USUAL))
        .containsExactlyInAnyOrder(1, 2);
  }

  @Test
  void shouldPutAllOnTheOnlyNode() {
    assertThat(plan(2, List.of(SMALL, LARGE), new NodeStrength(1, 1, 0))).containsOnly(0);
  }

  @Test
  void shouldMoveNobodyButWhoHasLostItsNode() {
    assertThat(
            new StagePlanner(List.of(SMALL, LARGE), List.of(USUAL, USUAL))
                .complete(new int[] {0, 1, 0, StagePlanner.OPEN}))
        .containsExactly(0, 1, 0, 0);
  }

  @Test
  void shouldKeepLikeStagesApartAndLeaveNoNodeIdle() {
    for (int seed = 0; seed < 1000; seed++) {
      RandomStream random = RandomStream.named(seed, "nodes", 0);
      NodeStrength[] nodes =
          Stream.generate(() -> new NodeStrength(1000, 1 + random.nextInt(99), random.nextInt(9)))
              .limit(2 + random.nextInt(5))
              .toArray(NodeStrength[]::new);
      int[] plan = plan(2, List.of(SMALL, LARGE, LARGE), nodes);

      assertThat(Arrays.stream(plan).distinct()).as("seed %d", seed).hasSize(nodes.length);
      for (int stage = 0; stage < 3; stage++) {
        assertThat(plan[stage]).as("seed %d", seed).isNotEqualTo(plan[3 + stage]);
      }
    }
  }

  private static int[] plan(int copies, List<StageLoad> loads, NodeStrength... nodes) {
    int[] open = new int[copies * loads.size()];
    Arrays.fill(open, StagePlanner.OPEN);
    return new StagePlanner(loads, List.of(nodes)).complete(open);
  }
}
