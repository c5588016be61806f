package dev.starling.sim.staleness;

import java.util.List;

/**
 * The measurements of one run and their theoretical predictions. Immutable.
 *
 * @param experiment the configuration that was run
 * @param window the measurement window, with derived times resolved
 * @param samples number of samples, each over all pairs
 * @param gossipEvents gossip ticks, including the burn-in
 * @param updates updates, including the burn-in: those of tracked origins only, or of all learners
 *     in opportunistic schemes
 * @param measured the measured metrics
 * @param theoryKind whether {@code theory} is exact, an estimate or a bound
 * @param theory the predicted metrics
 * @param firstHalf mean staleness in the first half of the window
 * @param secondHalf mean staleness in the second half; matches the first if the burn-in sufficed
 * @param coverage fraction of pairs in which the holder had received any update of the origin
 * @param originMeans mean staleness of each tracked origin, in order of learner id
 */
public record StalenessOutcome(
    StalenessExperiment experiment,
    MeasuringWindow window,
    int samples,
    long gossipEvents,
    long updates,
    StalenessFigures measured,
    StalenessTheory.Kind theoryKind,
    StalenessFigures theory,
    double firstHalf,
    double secondHalf,
    double coverage,
    List<Double> originMeans) {

  public StalenessOutcome {
    originMeans = List.copyOf(originMeans);
  }
}
