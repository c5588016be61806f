package dev.starling.summary;

import dev.starling.measure.MeasuredWindow;
import dev.starling.measure.StalenessSummary;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;

/**
 * Staleness in updates, over ordered pairs of learners and over the time after the burn-in.
 *
 * @param se standard error of the mean, by batch means
 * @param worstHolder time average of the maximum over holders
 * @param law the analytical prediction for the achieved rates; null if it does not apply
 * @param lawIsBound whether the learners' rates differ, so that the prediction is approximate.
 *     Despite the name it is no bound: that would need the lowest gossip rate instead of the mean,
 *     and pushes without delay. Null without a prediction
 * @param target the configured target; null without one
 * @param coverage share of the pairs whose holder has ever heard of the origin, 0 to 1
 * @param windowSeconds length of the measurement
 * @param local mean of the learners' own samples, taken when a push arrives
 * @param tooShort true if the measurement covers under 500 updates per learner, which makes the
 *     mean unreliable; null otherwise
 * @param neverHeard pairs whose holder has never heard of the origin; their staleness is all of the
 *     origin's updates, and {@code age} leaves them out
 * @param age age of information; null if not measured
 * @param stalest the learner that is stalest as a holder; null if unknown
 * @param steps the mean in SGD steps
 */
public record MeasuredStaleness(
    Double mean,
    Double se,
    Double p50,
    Double p99,
    Double max,
    Double worstHolder,
    Double law,
    Boolean lawIsBound,
    Double target,
    Double coverage,
    Double windowSeconds,
    Double local,
    Boolean tooShort,
    Long neverHeard,
    InformationAge age,
    LaggingLearner stalest,
    Double steps) {
  /** With fewer updates per learner in the window, staleness is flagged as {@code tooShort}. */
  private static final double ENOUGH_UPDATES = 500;

  /** Above this ratio of the fastest to the slowest learner, the prediction is approximate. */
  private static final double EVEN_RATES = 1.05;

  private static final double NS_PER_SECOND = 1e9;

  /** Replaces non-finite numbers, and a false {@code tooShort}, with null. */
  public MeasuredStaleness {
    mean = Finite.orNull(mean);
    steps = Finite.orNull(steps);
    se = Finite.orNull(se);
    p50 = Finite.orNull(p50);
    p99 = Finite.orNull(p99);
    max = Finite.orNull(max);
    worstHolder = Finite.orNull(worstHolder);
    law = Finite.orNull(law);
    lawIsBound = law == null ? null : lawIsBound;
    target = Finite.orNull(target);
    coverage = Finite.orNull(coverage);
    windowSeconds = Finite.orNull(windowSeconds);
    local = Finite.orNull(local);
    tooShort = Boolean.TRUE.equals(tooShort) ? Boolean.TRUE : null;
    neverHeard = coverage == null ? null : neverHeard;
  }

  static MeasuredStaleness of(RunMeasurements measured) {
    RunDescription run = measured.run();
    RunLaw law = RunLaw.of(run);
    MeasuredWindow window = measured.window();
    StalenessSummary exact = measured.staleness();
    double controlled = measured.totals().controlledPrediction();
    boolean isControlled = measured.totals().isControlledBetweenMachines();
    boolean ratesDiffer =
        run.clock().speeds().stream().distinct().count() > 1
            || measured.last().updatesMax() > EVEN_RATES * measured.last().updatesMin();
    return new MeasuredStaleness(
        exact.mean(),
        exact.standardError(),
        exact.p50(),
        exact.p99(),
        exact.rows() == 0 ? null : (Double) (double) exact.max(),
        exact.worstHolder(),
        isControlled
            ? controlled
            : law.staleness(
                measured.updateRate() / measured.totals().updateLength(), measured.gossipRate()),
        ratesDiffer && !isControlled && law.hasClosedForm(),
        run.gossip().hasTarget() ? run.gossip().stalenessTarget() : null,
        exact.coverage(),
        exact.windowNs() / NS_PER_SECOND,
        window.isEmpty() ? measured.last().stalenessLocal() : window.stalenessLocal(),
        !measured.last().burnInOver() || window.updatesPerLearner() < ENOUGH_UPDATES,
        exact.neverHeard(),
        InformationAge.of(
            exact.age(),
            isControlled ? Double.NaN : law.ageSeconds(measured.gossipRate()),
            (double) exact.windowNs() / exact.rows()),
        LaggingLearner.of(measured.last().stalest()),
        exact.meanVersions() * run.steps().perUpdate());
  }
}
