package dev.starling.ops.report;

import dev.starling.measure.LinkTable;
import dev.starling.rundir.StalenessDetail;
import dev.starling.summary.InformationAge;
import dev.starling.summary.NumberFormats;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Plots staleness and the age of information over all origin-holder pairs. The last bin of a
 * histogram includes all larger values. Stateless.
 */
final class StalenessPlots {
  private static final String SHARE = "share of pairs (%)";
  private static final int MAX_MAPPED_LEARNERS = 64;

  private StalenessPlots() {}

  /** Plots the staleness distribution, with the analytical one if available. */
  static Optional<Plot> updates(StalenessDetail detail) {
    if (detail == null || detail.shares().length < 2) {
      return Optional.empty();
    }
    return Optional.of(
        new Chart("staleness (updates)", SHARE)
            .bars("measured", percent(detail.shares()), -0.5, 1, Palette.BLUE)
            .series(
                "predicted for Poisson updates",
                IntStream.range(0, detail.law().length).asDoubleStream().toArray(),
                percent(detail.law()),
                Pen.thin(Palette.VERMILLION).withPoints(SeriesMarkers.CIRCLE, 8))
            .plot(
                "staleness-shares",
                "Distribution of staleness over all pairs and sampling times after the burn-in. The last bar includes all larger values."));
  }

  /** Plots the distribution of the age of the latest update that a holder has from an origin. */
  static Optional<Plot> ages(StalenessDetail detail, InformationAge age) {
    if (detail == null || age == null || detail.ages().length == 0) {
      return Optional.empty();
    }
    String caption =
        "Age of the newest update that a holder has from an origin, %s ms on average: %s ms at the origin itself, and %s ms in transit%s."
            .formatted(
                NumberFormats.precise(age.mean()),
                NumberFormats.precise(age.atOrigin()),
                NumberFormats.precise(age.travelled()),
                age.law() == null
                    ? ""
                    : ", where the prediction is " + NumberFormats.precise(age.law()) + " ms");
    return Optional.of(
        new Chart("age of information (ms)", SHARE)
            .bars("measured", percent(detail.ages()), 0, detail.ageBinMs(), Palette.BLUE)
            .plot("age-shares", caption));
  }

  /** Maps the mean staleness of each pair, for up to {@value #MAX_MAPPED_LEARNERS} learners. */
  static Optional<Plot> links(StalenessDetail detail) {
    if (detail == null
        || detail.links().learners() > MAX_MAPPED_LEARNERS
        || !detail.links().isComplete()) {
      return Optional.empty();
    }
    List<LinkTable.Link> known =
        detail.links().rows().stream().filter(link -> !Double.isNaN(link.staleness())).toList();
    DoubleSummaryStatistics staleness =
        known.stream().mapToDouble(LinkTable.Link::staleness).summaryStatistics();
    if (staleness.getMax() <= 0) {
      return Optional.empty();
    }
    // The mean maps to the middle of the colour scale, unless some links are far worse.
    double largest = Math.max(staleness.getMax(), 2 * staleness.getAverage());
    int learners = detail.links().learners();
    return Optional.of(
        new HeatMap("holder", "origin", largest, "updates", value -> NumberFormats.fixed(value, 2))
            .plot(
                "links",
                "Mean staleness for each pair of origin (row) and holder (column). A dark column is a learner that receives too few updates, a dark row one whose updates spread slowly; all links are in links.csv.",
                learners,
                IntStream.range(0, learners).boxed().toList(),
                known.stream()
                    .map(link -> new Number[] {link.target(), link.source(), link.staleness()})
                    .toList()));
  }

  private static double[] percent(double[] shares) {
    return Arrays.stream(shares).map(share -> 100 * share).toArray();
  }
}
