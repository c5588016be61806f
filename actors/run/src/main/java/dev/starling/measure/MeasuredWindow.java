package dev.starling.measure;

/**
 * The steady-state part of a run, from the end of the burn-in until the first learner finishes.
 * Only there can rates and staleness be compared with the analytical prediction.
 *
 * @param seconds length; 0 if the run was too short to have a window
 * @param updateRate achieved updates per second and learner
 * @param gossipRate fully mixed pushes per second and learner
 * @param stalenessLocal mean of the learners' own staleness samples, in updates
 * @param achieved back-pressure on gossip, summed over the evaluations in the window
 * @param totals counts added within the window
 * @param updatesPerLearner mean number of updates made within the window
 */
public record MeasuredWindow(
    double seconds,
    double updateRate,
    double gossipRate,
    double stalenessLocal,
    AchievedGossip achieved,
    CounterTotals totals,
    double updatesPerLearner) {

  /** The window of a run that was too short to have one. */
  public static final MeasuredWindow NONE =
      new MeasuredWindow(
          0, Double.NaN, Double.NaN, Double.NaN, AchievedGossip.NONE, CounterTotals.none(), 0);

  public boolean isEmpty() {
    return seconds <= 0;
  }
}
