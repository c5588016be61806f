package dev.starling.model;

import dev.starling.data.DataSchema;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A kind of model, chosen before the data are known. */
@FunctionalInterface
public interface ModelSpec {

  /**
   * Makes the model for data of this shape, with temporaries for batches of up to {@code maxBatch}.
   *
   * @param features numbers per sample, at least 1
   * @param classes classes to tell apart, 0 for regression
   * @param maxBatch samples of the largest batch, at least 1
   * @throws IllegalArgumentException when this kind of model cannot learn such data
   */
  Model create(int features, int classes, int maxBatch);

  /**
   * What is kept with a saved model, so that it can be made again where the file that its name
   * speaks of is gone; empty, unless overridden, where the name says all.
   */
  default String definition() {
    return "";
  }

  /**
   * By which two places know that a file has the same model in both; empty, unless overridden,
   * where the name says all.
   */
  default String print() {
    return "";
  }

  /**
   * Returns the scaling that the model's parameters were trained with, as a function that puts it
   * into a schema; empty, unless overridden, if the data decide the scaling. The function throws
   * {@link IllegalArgumentException} if the scaling cannot be applied to those data.
   */
  default Optional<UnaryOperator<DataSchema>> scaling() {
    return Optional.empty();
  }
}
