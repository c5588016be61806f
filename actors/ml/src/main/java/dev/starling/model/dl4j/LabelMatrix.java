package dev.starling.model.dl4j;

import dev.starling.model.Batch;
import dev.starling.params.ParameterVector;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * Converts a batch's targets to DL4J labels: one-hot rows, or the target itself for a single
 * output. Used by one thread at a time.
 */
final class LabelMatrix implements AutoCloseable {
  private final int width;
  private final ParameterVector values;
  private final ParameterVector weights;

  LabelMatrix(int maxBatch, int width) {
    this.width = width;
    values = ParameterVector.allocate(Math.multiplyExact(maxBatch, width));
    weights = ParameterVector.allocate(maxBatch);
  }

  int width() {
    return width;
  }

  /** Returns the label matrix, which is valid until the next call. */
  INDArray of(Batch batch) {
    values.fill(0);
    for (int row = 0; row < batch.rows(); row++) {
      if (width == 1) {
        values.set(row, batch.target(row));
      } else {
        values.set(row * width + batch.label(row), 1);
      }
    }
    return Rows.of(values, batch.rows(), width);
  }

  /**
   * Returns the sample weight of a single-row batch, for which DL4J rejects a weight column;
   * otherwise 1.
   */
  float weightOfAll(Batch batch) {
    return batch.rows() == 1 ? batch.weight(0) : 1;
  }

  /**
   * Returns the sample weights as a column vector; null if all are 1 or the batch has a single row.
   */
  INDArray weightsOf(Batch batch) {
    boolean areEqual = true;
    for (int row = 0; row < batch.rows(); row++) {
      float weight = batch.weight(row);
      weights.set(row, weight);
      areEqual &= weight == 1;
    }
    return areEqual || batch.rows() == 1 ? null : Rows.of(weights, batch.rows(), 1);
  }

  @Override
  public void close() {
    values.close();
    weights.close();
  }
}
