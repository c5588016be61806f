package dev.starling.model.dl4j;

import dev.starling.model.Batch;
import dev.starling.params.ParameterVector;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * The targets of a batch as DL4J takes them: a 1 in the column of the class, or with one column the
 * target itself. Used by one thread at a time.
 */
final class Labels implements AutoCloseable {
  private final int width;
  private final ParameterVector values;
  private final ParameterVector weights;

  Labels(int maxBatch, int width) {
    this.width = width;
    values = ParameterVector.allocate(Math.multiplyExact(maxBatch, width));
    weights = ParameterVector.allocate(maxBatch);
  }

  int width() {
    return width;
  }

  /** Valid until the next call. */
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

  /** What a sample counts that is a batch of its own, whose column of weights DL4J refuses. */
  float weightOfAll(Batch batch) {
    return batch.rows() == 1 ? batch.weight(0) : 1;
  }

  /** A column of what each sample counts; null where all count as one, or there is one alone. */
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
