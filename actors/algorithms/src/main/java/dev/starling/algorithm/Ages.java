package dev.starling.algorithm;

/** A learner's estimate of the staleness of a received model. */
@FunctionalInterface
public interface Ages {
  /**
   * Returns the number of updates that {@code learner} is known to have made since {@code version};
   * 0 if that learner is not tracked.
   *
   * @param version the version in the learner's message
   */
  long updatesSince(int learner, long version);
}
