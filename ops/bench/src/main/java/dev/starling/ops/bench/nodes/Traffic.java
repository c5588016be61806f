package dev.starling.ops.bench.nodes;

/**
 * One measurement of a transfer.
 *
 * @param bytesPerSecond model bytes mixed
 * @param cores CPU seconds per second
 * @param medianAgeNs median time from writing a frame to mixing it; 0 if not measured
 * @param p99AgeNs 99th percentile of that time
 */
record Traffic(double bytesPerSecond, double cores, long medianAgeNs, long p99AgeNs) {
  static final Traffic NONE = new Traffic(0, 0, 0, 0);

  /** Combines two directions; the ages are those of the worse one. */
  Traffic plus(Traffic other) {
    return new Traffic(
        bytesPerSecond + other.bytesPerSecond,
        cores + other.cores,
        Math.max(medianAgeNs, other.medianAgeNs),
        Math.max(p99AgeNs, other.p99AgeNs));
  }

  double cpuSecondsPerGigabyte() {
    return cores / bytesPerSecond * 1e9;
  }
}
