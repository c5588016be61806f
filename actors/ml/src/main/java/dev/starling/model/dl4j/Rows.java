package dev.starling.model.dl4j;

import dev.starling.params.ParameterVector;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.indexing.NDArrayIndex;

/** Samples that lie one after the other, as a matrix of ND4J's on the same memory. Stateless. */
final class Rows {
  private Rows() {}

  /** The first {@code rows} of {@code vector}, each of {@code width} numbers. */
  static INDArray of(ParameterVector vector, int rows, int width) {
    return vector
        .array()
        .get(NDArrayIndex.interval(0, (long) rows * width))
        .reshape('c', rows, width);
  }
}
