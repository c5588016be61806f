package dev.starling.algorithm.async;

/** What a learner knows of how old a model is. */
@FunctionalInterface
public interface Ages {
  /**
   * Updates that {@code learner} has made since, as far as they have been heard of; 0 where nobody
   * keeps count of that learner.
   *
   * @param version as its message had it
   */
  long updatesSince(int learner, long version);
}
