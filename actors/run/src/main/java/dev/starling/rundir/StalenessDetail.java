package dev.starling.rundir;

import dev.starling.gossiprate.StalenessLaw;
import dev.starling.measure.AgeSummary;
import dev.starling.measure.LinkTable;
import dev.starling.measure.StalenessSummary;
import dev.starling.run.RunDescription;
import dev.starling.summary.RunMeasurements;
import java.util.List;

/**
 * Data behind the staleness plots. Immutable as long as callers do not modify the arrays.
 *
 * @param shares staleness histogram: fraction of pairs and time at 0, 1, 2, … updates; the last bin
 *     includes all larger values
 * @param law analytical prediction of {@code shares}, of the same length; empty if there is none
 * @param ageBinMs bin width of {@code ages} in milliseconds
 * @param ages age-of-information histogram, as fractions of pairs and time; the last bin includes
 *     all larger values
 * @param links traffic per link
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record StalenessDetail(
    double[] shares, double[] law, double ageBinMs, double[] ages, LinkTable links) {
  private static final double NS_PER_MS = 1e6;
  private static final double[] NONE = {};

  /** The detail of a single learner, whose tables have a header and no rows. */
  public static final StalenessDetail EMPTY =
      new StalenessDetail(NONE, NONE, 0, NONE, new LinkTable(1, 0, List.of()));

  /** Returns the detail of a finished run; null if the run has no staleness. */
  public static StalenessDetail of(RunMeasurements measured) {
    StalenessSummary exact = measured.staleness();
    return measured.hasStaleness()
        ? of(
            measured.run(),
            exact.shares(),
            exact.age(),
            measured.links().get(),
            measured.updateRate(),
            measured.gossipRate())
        : null;
  }

  /**
   * Builds the data for a run. The distribution has an analytical prediction only for Poisson
   * updates at equal rates on a complete graph; otherwise only the mean is known.
   *
   * @param updateRate the achieved update rate r
   * @param gossipRate the achieved gossip rate λ
   */
  public static StalenessDetail of(
      RunDescription run,
      double[] shares,
      AgeSummary age,
      LinkTable links,
      double updateRate,
      double gossipRate) {
    boolean followsLaw =
        run.clock().isPaced()
            && run.clock().pace().computeDelayNs() == 0
            && run.clock().speeds().stream().distinct().count() == 1
            && run.topology().equals("complete")
            && run.gossip().protocol().equals("push")
            && List.of("law", "fixed").contains(run.gossip().capacity())
            && gossipRate > 0;
    return new StalenessDetail(
        shares,
        followsLaw && shares.length > 0
            ? capped(
                StalenessLaw.distribution(updateRate, run.learners(), gossipRate, shares.length))
            : NONE,
        age.binNs() / NS_PER_MS,
        age.shares(),
        links);
  }

  /** Folds the tail into the last bin, to match the measured histogram. */
  private static double[] capped(double[] law) {
    double below = 0;
    for (int s = 0; s < law.length - 1; s++) {
      below += law[s];
    }
    law[law.length - 1] = 1 - below;
    return law;
  }
}
