package dev.starling.data.schema;

import dev.starling.data.preprocessing.Moments;
import dev.starling.data.schema.ColumnStatistics.ColumnType;
import java.util.Collection;
import java.util.List;
import org.apache.commons.math3.special.Gamma;

/**
 * Recognizes a column with a heavy tail, such as an amount of money, by the means and variances
 * that the sites release. Two moments prove no shape, so the answer is fit for a warning only.
 * Stateless.
 */
final class HeavyTails {
  /**
   * The ratio of deviation to mean of a log-normal column with σ = 1.4, from which on {@link
   * dev.starling.data.preprocessing.RobustScaling} compresses a pooled column.
   */
  private static final double MAX_VARIATION = 2.5;

  private static final double SIGNIFICANCE = 0.01;

  /** The relative rounding error of released moments. */
  private static final double ROUNDING = 1e-6;

  private HeavyTails() {}

  /**
   * Returns whether the values can all have one sign, and yet vary by far more than their mean.
   * That also holds for a rare indicator, and for normal values with a mean near 0. The former has
   * a variance that follows from its mean. The latter have about the same variance at each site,
   * whereas under a heavy tail a few rows decide each site's variance.
   *
   * @param sites the statistics of one column
   */
  static boolean isSuspected(Collection<ColumnStatistics> sites) {
    List<ColumnStatistics> varying =
        sites.stream()
            .filter(site -> site.type() == ColumnType.NUMERIC && site.count() > 1)
            .filter(site -> site.summary().moments().scale().deviation() > 0)
            .toList();
    Moments all = new Moments();
    varying.forEach(site -> all.add(site.summary().moments()));
    return varying.size() > 1
        && all.scale().deviation() > MAX_VARIATION * Math.abs(all.mean())
        && varying.stream().allMatch(site -> canHaveSign(site, Math.signum(all.mean())))
        && !varying.stream().allMatch(HeavyTails::isIndicator)
        && equalVariancesPValue(varying) < SIGNIFICANCE;
  }

  /** For values of one sign, (Σx)² ≥ Σx². */
  private static boolean canHaveSign(ColumnStatistics site, double sign) {
    double sum = site.count() * site.mean();
    return sign * sum > 0 && sum * sum >= (1 - ROUNDING) * sumOfSquares(site);
  }

  /** For zeros and ones, Σx = Σx². */
  private static boolean isIndicator(ColumnStatistics site) {
    return Math.abs(site.count() * site.mean() / sumOfSquares(site) - 1) < ROUNDING;
  }

  private static double sumOfSquares(ColumnStatistics site) {
    return site.squaredDeviations() + site.count() * site.mean() * site.mean();
  }

  /**
   * Bartlett's test ("Properties of sufficiency and statistical tests", 1937), without its
   * correction for small samples.
   */
  private static double equalVariancesPValue(List<ColumnStatistics> sites) {
    double pooled =
        sites.stream().mapToDouble(ColumnStatistics::squaredDeviations).sum()
            / sites.stream().mapToDouble(site -> site.count() - 1.0).sum();
    double chiSquared = 0;
    for (ColumnStatistics site : sites) {
      double freedom = site.count() - 1.0;
      chiSquared += freedom * StrictMath.log(pooled * freedom / site.squaredDeviations());
    }
    return Double.isInfinite(chiSquared)
        ? 0
        : Gamma.regularizedGammaQ((sites.size() - 1) / 2.0, Math.max(0, chiSquared) / 2);
  }
}
