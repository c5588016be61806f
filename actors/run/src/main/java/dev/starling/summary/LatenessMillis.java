package dev.starling.summary;

import dev.starling.measure.Lateness;

/**
 * How late something ran, in milliseconds after it was due.
 *
 * @param p50 median
 * @param p99 99th percentile
 * @param max largest ever
 */
public record LatenessMillis(double p50, double p99, double max) {
  private static final double NS_PER_MS = 1e6;

  /** Returns the percentiles of a histogram. */
  public static LatenessMillis of(Lateness late) {
    return new LatenessMillis(
        late.p50Ns() / NS_PER_MS, late.p99Ns() / NS_PER_MS, late.maxNs() / NS_PER_MS);
  }
}
