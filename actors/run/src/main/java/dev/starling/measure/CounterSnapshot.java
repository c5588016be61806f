package dev.starling.measure;

import dev.starling.learning.message.Counter;
import dev.starling.learning.message.LearnerCounter;

/**
 * The totals of a run at one instant. Rates are differences of two snapshots divided by the time
 * for which learners were present, so nodes may report at different times, or leave. Immutable by
 * agreement: the totals are not copied.
 *
 * @param seconds run time
 * @param learnerSeconds time for which learners have been present, summed over learners
 * @param stalenessSampleSum sum of the {@link LaneCounter#STALENESS_SAMPLES}, in updates
 * @param excludesEvaluation whether rates leave out the time spent evaluating models. A paced clock
 *     makes up for that time, and in the simulator evaluation takes none.
 */
public record CounterSnapshot(
    double seconds,
    double learnerSeconds,
    double stalenessSampleSum,
    CounterTotals totals,
    boolean excludesEvaluation) {

  /** The start of a run. */
  public static final CounterSnapshot ZERO =
      new CounterSnapshot(0, 0, 0, CounterTotals.none(), false);

  /** Returns the snapshot of lanes, which keep the two sums among their counters. */
  public static CounterSnapshot ofLanes(
      double seconds, CounterTotals totals, boolean excludesEvaluation) {
    return new CounterSnapshot(
        seconds,
        totals.get(LaneCounter.LEARNER_NS) / 1e9,
        totals.get(LaneCounter.STALENESS_SAMPLE_MILLIS) / 1e3,
        totals,
        excludesEvaluation);
  }

  /** Returns the sum of the snapshots of two nodes, at the later of their times. */
  public CounterSnapshot plus(CounterSnapshot other) {
    return new CounterSnapshot(
        Math.max(seconds, other.seconds),
        learnerSeconds + other.learnerSeconds,
        stalenessSampleSum + other.stalenessSampleSum,
        totals.copy().addAll(other.totals),
        excludesEvaluation || other.excludesEvaluation);
  }

  /** Returns updates per second and learner; NaN if no time has passed. */
  public double updateRateSince(CounterSnapshot earlier) {
    return rateSince(earlier, LearnerCounter.UPDATES);
  }

  /** Returns fully mixed pushes per second and learner; NaN if no time has passed. */
  public double gossipRateSince(CounterSnapshot earlier) {
    return rateSince(earlier, LearnerCounter.PUSHES_MIXED);
  }

  /** Returns the mean of the learners' own staleness samples, in updates; NaN without samples. */
  public double localStalenessSince(CounterSnapshot earlier) {
    return (stalenessSampleSum - earlier.stalenessSampleSum)
        / countSince(earlier, LaneCounter.STALENESS_SAMPLES);
  }

  double countSince(CounterSnapshot earlier, Counter counter) {
    return totals.get(counter) - earlier.totals.get(counter);
  }

  private double rateSince(CounterSnapshot earlier, Counter counter) {
    double evaluationNs = countSince(earlier, LaneCounter.EVALUATION_NS);
    double trainingShare =
        excludesEvaluation ? 1 - evaluationNs / countSince(earlier, LaneCounter.LANE_NS) : 1;
    return countSince(earlier, counter)
        / (trainingShare * (learnerSeconds - earlier.learnerSeconds));
  }
}
