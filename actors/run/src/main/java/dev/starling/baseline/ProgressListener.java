package dev.starling.baseline;

/**
 * Receives the progress of the baseline computation. Called on the worker threads, one at a time,
 * at most 100 times. An exception thrown by the listener fails the computation.
 */
@FunctionalInterface
public interface ProgressListener {
  /** Ignores progress. */
  ProgressListener NONE = share -> {};

  /**
   * @param share fraction of the per-sample gradients computed, in [0, 1], increasing
   */
  void onProgress(double share);
}
