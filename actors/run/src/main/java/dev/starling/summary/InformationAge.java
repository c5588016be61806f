package dev.starling.summary;

import dev.starling.measure.AgeSummary;

/**
 * Age of information: the time since the newest update that a holder knows of was made, in
 * milliseconds.
 *
 * @param mean mean over pairs and time
 * @param atOrigin mean age of an origin's own newest update
 * @param travelled mean − atOrigin: the propagation time from origin to holder
 * @param law the prediction for {@code travelled}, H(n−1)/λ on the complete graph; null if it does
 *     not apply
 * @param p50 median over pairs and time
 * @param p99 99th percentile over pairs and time
 * @param max maximum over pairs and time
 * @param resolution interval of the measuring grid, which limits the precision of single ages
 */
public record InformationAge(
    Double mean,
    Double atOrigin,
    Double travelled,
    Double law,
    Double p50,
    Double p99,
    Double max,
    double resolution) {
  private static final double NS_PER_MS = 1e6;

  public InformationAge {
    mean = Finite.orNull(mean);
    atOrigin = Finite.orNull(atOrigin);
    travelled = Finite.orNull(travelled);
    law = Finite.orNull(law);
    p50 = Finite.orNull(p50);
    p99 = Finite.orNull(p99);
    max = Finite.orNull(max);
  }

  /**
   * Returns null if no age was measured.
   *
   * @param lawSeconds predicted propagation time; NaN if there is no prediction
   * @param gridNs interval of the measuring grid
   */
  public static InformationAge of(AgeSummary age, double lawSeconds, double gridNs) {
    return Double.isNaN(age.mean())
        ? null
        : new InformationAge(
            age.mean() / NS_PER_MS,
            age.atOrigin() / NS_PER_MS,
            age.travelled() / NS_PER_MS,
            1e3 * lawSeconds,
            age.p50() / NS_PER_MS,
            age.p99() / NS_PER_MS,
            age.max() / NS_PER_MS,
            gridNs / NS_PER_MS);
  }
}
