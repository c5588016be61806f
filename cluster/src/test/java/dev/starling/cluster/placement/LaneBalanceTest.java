package dev.starling.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaneBalanceTest {
  @Test
  void shouldGiveEveryLaneOneLearnerWhateverTheSizesOfTheNodes() {
    for (int sizes = 0; sizes < 6 * 6 * 6; sizes++) {
      int[] lanes = {1 + sizes % 6, 1 + sizes / 6 % 6, 1 + sizes / 36};
      int learners = IntStream.of(lanes).sum();

      int[] nodes = start(learners, lanes);

      assertThat(busyLanes(nodes, lanes)).isEqualTo(learners);
      assertThat(placed(nodes, lanes).rebalance(learners)).isEmpty();
    }
  }

  @Test
  void shouldUseEveryNodeAndThenFollowTheLanes() {
    assertThat(start(1, 2, 16)).containsExactly(1);
    assertThat(start(3, 2, 16, 2)).containsExactly(0, 1, 2);
    assertThat(start(4, 2, 6)).containsExactly(0, 1, 1, 1);
    assertThat(start(6, 1, 2)).containsExactly(0, 0, 1, 1, 1, 1);
  }

  @Test
  void shouldMoveToAJoinerFirstTheLearnerThatSharesALane() {
    assertThat(placed(new int[] {0, 0, 1, 1, 1}, 2, 2, 1).rebalance(5)).isEqualTo(Map.of(2, 2));
  }

  @Test
  void shouldGiveAJoinerItsShareAndThenRest() {
    int[] nodes = start(9, 4, 4);
    for (int round = 0; round < 3; round++) {
      Map<Integer, Integer> moves = placed(nodes, 4, 4, 4).rebalance(1);
      assertThat(moves.values()).containsExactly(2);
      moves.forEach((learner, node) -> nodes[learner] = node);
    }

    assertThat(busyLanes(nodes, 4, 4, 4)).isEqualTo(9);
    assertThat(placed(nodes, 4, 4, 4).rebalance(9)).isEmpty();
  }

  @Test
  void shouldLetNoNodeGiveAndTakeAtOnceAndStillReachTheBalance() {
    for (int sizes = 0; sizes < 6 * 6 * 6; sizes++) {
      int[] lanes = {1 + sizes % 6, 1 + sizes / 6 % 6, 1 + sizes / 36};
      int learners = lanes[0] + lanes[1];
      int[] nodes = start(learners, lanes[0], lanes[1]);
      for (int round = 0; round < learners; round++) {
        Map<Integer, Integer> moves = placed(nodes, lanes).rebalance(learners);
        assertThat(moves.keySet()).noneMatch(learner -> moves.containsValue(nodes[learner]));
        moves.forEach((learner, node) -> nodes[learner] = node);
      }

      assertThat(placed(nodes, lanes).rebalance(learners)).isEmpty();
      assertThat(busyLanes(nodes, lanes)).isEqualTo(learners);
      assertThat(learners == 2 || IntStream.of(nodes).anyMatch(node -> node == 2)).isTrue();
    }
  }

  @Test
  void shouldNotTakeTheOnlyLearnerOfANode() {
    assertThat(placed(new int[] {0, 1}, 1, 1, 8).rebalance(2)).isEmpty();
  }

  @Test
  void shouldPutALostLearnerOnAFreeLaneBeforeAnyOtherMoves() {
    LaneBalance balance = new LaneBalance(4, 2, 2);
    balance.put(1, 1);
    balance.put(2, 0);
    balance.put(3, 1);

    assertThat(balance.rebalance(4)).isEmpty();
    assertThat(balance.nodeFor(0)).isEqualTo(1);
  }

  private static int[] start(int learners, int... lanes) {
    LaneBalance balance = new LaneBalance(learners, lanes);
    int[] nodes = new int[learners];
    for (int learner = learners - 1; learner >= 0; learner--) {
      nodes[learner] = balance.nodeFor(learner);
      balance.put(learner, nodes[learner]);
    }
    return nodes;
  }

  private static LaneBalance placed(int[] nodes, int... lanes) {
    LaneBalance balance = new LaneBalance(nodes.length, lanes);
    IntStream.range(0, nodes.length).forEach(learner -> balance.put(learner, nodes[learner]));
    return balance;
  }

  private static long busyLanes(int[] nodes, int... lanes) {
    return IntStream.range(0, nodes.length)
        .mapToObj(learner -> List.of(nodes[learner], learner % lanes[nodes[learner]]))
        .distinct()
        .count();
  }
}
