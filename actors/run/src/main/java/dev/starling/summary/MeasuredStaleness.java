package dev.starling.summary;

import dev.starling.measure.MeasuredWindow;
import dev.starling.measure.StalenessSummary;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;

/**
 * Staleness in updates: the time average over ordered pairs of learners after the burn-in.
 *
 * @param mean over pairs and time
 * @param se standard error of the mean, by batch means
 * @param p50 median over pairs and time
 * @param p99 99th percentile over pairs and time
 * @param max largest ever measured
 * @param worstHolder time mean of the largest staleness over holders
 * @param law what the law gives for the achieved rates; null where it does not hold
 * @param lawIsBound true when the rates of the learners differ, so that the law is an upper bound;
 *     null without a law
 * @param target asked for; null without one
 * @param coverage share of ordered pairs where the holder has ever heard of the origin, 0 to 1
 * @param windowSeconds length of the measurement
 * @param local mean of the learners' own samples, taken when a push arrives
 * @param tooShort true when the measurement has under 500 updates per learner, so that its mean
 *     says little; null otherwise
 * @param neverHeard ordered pairs whose holder has never heard of the origin; they count with all
 *     of its updates, and not in {@code age}
 * @param age of information, in milliseconds; null when not measured
 * @param stalest the learner that is stalest as a holder; null when not known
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
    LaggingLearner stalest) {
  /** With fewer updates per learner in the window, staleness is flagged as {@code tooShort}. */
  private static final double ENOUGH_UPDATES = 500;

  /** Above this ratio of the fastest to the slowest learner, the prediction is an upper bound. */
  private static final double EVEN_RATES = 1.05;

  private static final double NS_PER_SECOND = 1e9;

  /** Drops what is not finite, and a {@code tooShort} that is false. */
  public MeasuredStaleness {
    mean = Finite.orNull(mean);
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
        law.staleness(measured.updateRate(), measured.gossipRate()),
        ratesDiffer,
        run.gossip().hasTarget() ? run.gossip().stalenessTarget() : null,
        exact.coverage(),
        exact.windowNs() / NS_PER_SECOND,
        window.isEmpty() ? measured.last().stalenessLocal() : window.stalenessLocal(),
        !measured.last().burnInOver() || window.updatesPerLearner() < ENOUGH_UPDATES,
        exact.neverHeard(),
        InformationAge.of(
            exact.age(), law.staleness(1, measured.gossipRate()), run.measuring().gridSeconds()),
        LaggingLearner.of(measured.last().stalest()));
  }
}
