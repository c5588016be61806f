package dev.starling.summary;

import static dev.starling.summary.NumberFormats.compact;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rates that a run in real time was asked for and did not sustain. Its measurements then
 * describe another run than the one that was asked for.
 *
 * @param share the larger shortfall, as a fraction of the requested rate
 * @param text the achieved and the requested rates
 */
public record RateShortfall(double share, String text) {

  /** A shortfall changes the staleness by about the same fraction. */
  private static final double TOLERANCE = 0.05;

  /** The clocks are Poisson processes, so a count may also be low by chance. */
  private static final double DEVIATIONS = 4;

  /** Returns empty if the run kept its rates, stated none, or was simulated. */
  public static Optional<RateShortfall> of(RunMeasurements measured) {
    if (!measured.host().isRealTime()) {
      return Optional.empty();
    }
    RunDescription run = measured.run();
    boolean isSteady = !measured.window().isEmpty();
    CounterTotals totals = isSteady ? measured.window().totals() : measured.totals();
    double updates = totals.get(LearnerCounter.UPDATES);
    double updateRate = askedUpdateRate(run);
    double learnerSeconds = totals.get(LaneCounter.LEARNER_NS) / 1e9;
    boolean hadIdleLearners =
        (!isSteady && !measured.finished().isEmpty())
            || run.churn().changesLearners()
            || totals.get(LearnerCounter.QUARANTINES) > 0;
    if (hadIdleLearners) {
      // Their time does not count. A clock that keeps the share f of its rate for T seconds is
      // late by (1 − f)·T/2 in the median.
      double kept = 1 - 2 * measured.last().updateLateness().p50Ns() / 1e9 / measured.seconds();
      learnerSeconds = updates / (updateRate * Math.max(TOLERANCE, kept));
    }
    double pushes =
        totals.get(LearnerCounter.GOSSIP_TICKS) - totals.get(LearnerCounter.PUSHES_BUSY);
    Optional<RateShortfall> ofUpdates =
        wereHeldBack(measured)
            ? Optional.empty()
            : of("updates", updates, updateRate, learnerSeconds, 0);
    double timeVariance = hadIdleLearners ? 1 / updates : 0;
    Optional<RateShortfall> ofPushes =
        of("pushes", pushes, askedGossipRate(measured), learnerSeconds, timeVariance);
    return Stream.concat(ofUpdates.stream(), ofPushes.stream())
        .reduce((a, b) -> new RateShortfall(Math.max(a.share, b.share), a.text + " and " + b.text));
  }

  /**
   * Compares a count with a rate per second and learner, which is NaN if none was asked for.
   *
   * @param timeVariance the relative variance of a time that was inferred from another count
   */
  static Optional<RateShortfall> of(
      String unit, double count, double rate, double learnerSeconds, double timeVariance) {
    double expected = rate * learnerSeconds;
    if (count < expected * (1 - TOLERANCE - DEVIATIONS * Math.sqrt(1 / expected + timeVariance))) {
      String text = "%s of %s %s".formatted(compact(count / learnerSeconds), compact(rate), unit);
      return Optional.of(new RateShortfall(1 - count / expected, text));
    }
    return Optional.empty();
  }

  /** In a short run on several machines, the fastest learners wait for the others by design. */
  private static boolean wereHeldBack(RunMeasurements measured) {
    TransportSummary transport = measured.host().transport();
    return measured.run().holdsPacedLearnersBack()
        && transport != null
        && transport.tcpLinks() + transport.udpLinks() > 0;
  }

  /** In rounds and in pipelines, learners wait for each other by design. */
  private static double askedUpdateRate(RunDescription run) {
    Double rate = UpdateSummary.configuredUpdateRate(run);
    return rate == null || run.gossip().isInRounds() || run.isStaged() ? Double.NaN : rate;
  }

  /** Returns NaN where a limit of the link is the run's subject, or a controller adapts to it. */
  private static double askedGossipRate(RunMeasurements measured) {
    RunDescription run = measured.run();
    RunDescription.Gossip gossip = run.gossip();
    if (!measured.hasStaleness()
        || gossip.isByUpdates()
        || gossip.isOpportunistic()
        || gossip.control().isOn()
        || run.faults().egressBytesPerSecond() > 0) {
      return Double.NaN;
    }
    if (gossip.isFixedRate()) {
      return gossip.rate();
    }
    // Feedback may hold a target at a lower rate than the law's, but not under back-pressure.
    return run.clock().isPaced() && measured.window().achieved().clampedShare() > 0.5
        ? RunLaw.of(run).requiredGossipRate(measured.updateRate()) / (gossip.isExchange() ? 2 : 1)
        : Double.NaN;
  }

  public Problem problem() {
    return new Problem(
        "missed its rates: a learner made " + text + " per second",
        "the processors or the links cannot carry these rates",
        "lower rates, fewer learners or more machines; the staleness depends only on the ratio of the rates");
  }
}
