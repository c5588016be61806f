package dev.starling.learning.stage;

import dev.starling.params.ParameterVector;

/**
 * The source of mini-batches for the first stage of a replica.
 *
 * <p>The mini-batches are sampled from the data of all the replica's learners.
 */
@FunctionalInterface
public interface StageSamples {
  /**
   * Writes the next mini-batch.
   *
   * @param inputs receives the features, row by row, and then the target of each row
   */
  void next(ParameterVector inputs);
}
