package dev.starling.summary;

import dev.starling.measure.Lateness;

/**
 * Median, 99th percentile and maximum of how long after their deadlines events ran, in
 * milliseconds.
 */
public record LatenessMillis(double p50, double p99, double max) {
  private static final double NS_PER_MS = 1e6;

  /** Returns the percentiles of a histogram. */
  public static LatenessMillis of(Lateness late) {
    return new LatenessMillis(
        late.p50Ns() / NS_PER_MS, late.p99Ns() / NS_PER_MS, late.maxNs() / NS_PER_MS);
  }
}
