package dev.starling.model.dl4j;

import dev.starling.params.ParameterVector;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.indexing.NDArrayIndex;

/** Views row-major samples as an ND4J matrix without copying. Stateless. */
final class Rows {
  private Rows() {}

  /** Returns the start of {@code vector} as a {@code rows} × {@code width} matrix. */
  static INDArray of(ParameterVector vector, int rows, int width) {
    return vector
        .array()
        .get(NDArrayIndex.interval(0, (long) rows * width))
        .reshape('c', rows, width);
  }
}
