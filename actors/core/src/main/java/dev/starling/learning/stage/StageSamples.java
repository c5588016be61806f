package dev.starling.learning.stage;

import dev.starling.params.ParameterVector;

/** Where the first stage of a cluster gets its mini-batches from. */
@FunctionalInterface
public interface StageSamples {
  /**
   * Writes the next mini-batch.
   *
   * @param inputs receives the features, row by row, and then the target of each row
   */
  void next(ParameterVector inputs);
}
