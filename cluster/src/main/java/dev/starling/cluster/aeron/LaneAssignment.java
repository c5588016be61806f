package dev.starling.cluster.aeron;

import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Which of this node's L lanes runs each learner. The learners k·L to k·L + L − 1 form a group and
 * always have different lanes, because a lane keeps learner i in the slot i / L. Immutable.
 */
public final class LaneAssignment {
  private final int lanes;

  /** Empty if learner i runs on lane i mod L. */
  private final int[] laneByLearner;

  private LaneAssignment(int lanes, int[] laneByLearner) {
    this.lanes = lanes;
    this.laneByLearner = laneByLearner;
  }

  /** Puts learner i on lane i mod L, which is where other nodes send its frames. */
  public static LaneAssignment inTurn(int lanes) {
    return new LaneAssignment(lanes, new int[0]);
  }

  /**
   * Evens out the lanes' work, for a node that hosts all learners and that no node can join. The
   * most uneven group goes first, and the busiest learner of a group gets the least busy lane.
   *
   * @param work the work of a learner, in any unit
   */
  public static LaneAssignment balanced(int lanes, int learners, IntToDoubleFunction work) {
    List<List<Integer>> groups =
        IntStream.iterate(0, first -> first < learners, first -> first + lanes)
            .mapToObj(first -> descending(first, Math.min(learners, first + lanes), work))
            .sorted(Comparator.comparingDouble(group -> -spread(group, lanes, work)))
            .toList();
    double[] loads = new double[lanes];
    int[] laneByLearner = new int[learners];
    for (List<Integer> group : groups) {
      List<Integer> leastBusyFirst = descending(0, lanes, lane -> -loads[lane]);
      for (int rank = 0; rank < group.size(); rank++) {
        int learner = group.get(rank);
        laneByLearner[learner] = leastBusyFirst.get(rank);
        loads[laneByLearner[learner]] += work.applyAsDouble(learner);
      }
    }
    return new LaneAssignment(lanes, laneByLearner);
  }

  /** Returns L. */
  public int lanes() {
    return lanes;
  }

  /**
   * Returns a lane for any number, since a damaged frame may name a learner that does not exist.
   */
  public int laneOf(int learner) {
    return learner >= 0 && learner < laneByLearner.length
        ? laneByLearner[learner]
        : Math.floorMod(learner, lanes);
  }

  private static List<Integer> descending(int from, int until, IntToDoubleFunction value) {
    return IntStream.range(from, until)
        .boxed()
        .sorted(Comparator.comparingDouble(each -> -value.applyAsDouble(each)))
        .toList();
  }

  /** An incomplete group leaves a lane without work. */
  private static double spread(List<Integer> group, int lanes, IntToDoubleFunction work) {
    DoubleSummaryStatistics all =
        group.stream().mapToDouble(work::applyAsDouble).summaryStatistics();
    return all.getMax() - (group.size() < lanes ? 0 : all.getMin());
  }
}
