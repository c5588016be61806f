package dev.starling.model;

import dev.starling.data.DataSchema;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A model architecture, chosen before the shape of the data is known; a factory of models. */
@FunctionalInterface
public interface ModelSpec {

  /**
   * Creates the model for data of this shape, with buffers for batches of up to {@code maxBatch}.
   *
   * @param features features per sample, at least 1
   * @param classes number of classes, 0 for regression
   * @param maxBatch maximum batch size, at least 1
   * @throws IllegalArgumentException if this architecture does not fit such data
   */
  Model create(int features, int classes, int maxBatch);

  /**
   * Returns this architecture with the constants that a model which {@link
   * ModelTraits#embedsColumns embeds columns} needs before {@link #create}. Other models return
   * themselves.
   */
  default ModelSpec withEmbeddings(List<ColumnEmbedding> fitted) {
    return this;
  }

  /**
   * Returns the architecture definition stored with a saved model, so that the model can be
   * recreated without the file that its name refers to. The default is empty, for models that their
   * name fully defines.
   */
  default String definition() {
    return "";
  }

  /**
   * Returns a fingerprint with which two nodes verify that their copies of a file define the same
   * model. The default is empty, for models that their name fully defines.
   */
  default String fingerprint() {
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
