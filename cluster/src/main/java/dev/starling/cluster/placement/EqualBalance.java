package dev.starling.cluster.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Gives all nodes equal shares. Learners that are placed in the order of their ids go round-robin.
 */
final class EqualBalance implements Balance {
  private final List<Deque<Integer>> learnersByNode = new ArrayList<>();

  EqualBalance(int nodes) {
    for (int node = 0; node < nodes; node++) {
      learnersByNode.add(new ArrayDeque<>());
    }
  }

  @Override
  public void put(int learner, int node) {
    learnersByNode.get(node).add(learner);
  }

  @Override
  public int nodeFor(int learner) {
    return leastLoaded();
  }

  @Override
  public Map<Integer, Integer> rebalance(int limit) {
    Map<Integer, Integer> moves = new HashMap<>();
    while (moves.size() < limit) {
      Deque<Integer> fullest =
          Collections.max(learnersByNode, Comparator.comparingInt(Deque::size));
      int target = leastLoaded();
      if (fullest.size() - learnersByNode.get(target).size() < 2) {
        break;
      }
      int learner = fullest.removeLast();
      put(learner, target);
      moves.put(learner, target);
    }
    return moves;
  }

  private int leastLoaded() {
    return IntStream.range(0, learnersByNode.size())
        .boxed()
        .min(Comparator.comparingInt(node -> learnersByNode.get(node).size()))
        .orElseThrow();
  }
}
