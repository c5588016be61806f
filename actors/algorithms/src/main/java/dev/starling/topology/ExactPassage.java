package dev.starling.topology;

import java.util.Arrays;

/**
 * Expected first-passage times by dynamic programming over sets of learners, in O(2^n·edges).
 *
 * <p>This is the recursion of {@link GraphStaleness} run forwards in time, so that one pass serves
 * all origins. Let S be the set that an update has reached, and μ_j(S) the rate from S to learner
 * j. The time that the others still wait, summed over them, has the expectation
 *
 * <pre>  w(S) = (n − |S| + Σ μ_j(S)·w(S ∪ {j})) / Σ μ_j(S),     summed over j outside S</pre>
 */
final class ExactPassage {
  static final int MAX_LEARNERS = 16;

  private ExactPassage() {}

  /** Returns, by origin, the mean over the other learners of the time until they are reached. */
  static double[] meanTimes(EdgeRates rates) {
    int learners = rates.learners();
    double[] waiting = new double[1 << learners];
    for (int reached = waiting.length - 2; reached > 0; reached--) {
      waiting[reached] = waitingTime(rates, reached, waiting);
    }
    double[] times = new double[learners];
    Arrays.setAll(times, origin -> waiting[1 << origin] / (learners - 1));
    return times;
  }

  /** Returns w for the bit set {@code reached}, given w of all its supersets. */
  private static double waitingTime(EdgeRates rates, int reached, double[] waiting) {
    double sum = rates.learners() - Integer.bitCount(reached);
    double outflow = 0;
    for (int rest = reached; rest != 0; rest &= rest - 1) {
      int sender = Integer.numberOfTrailingZeros(rest);
      for (int edge = rates.firstEdge(sender); edge < rates.firstEdge(sender + 1); edge++) {
        int grown = reached | (1 << rates.target(edge));
        if (grown != reached) {
          outflow += rates.rate(edge);
          sum += rates.rate(edge) * waiting[grown];
        }
      }
    }
    return sum / outflow;
  }
}
