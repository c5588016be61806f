package dev.starling.params;

import org.bytedeco.javacpp.FloatPointer;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.javacpp.indexer.FloatIndexer;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;

/**
 * Shows memory to ND4J, without a copy. ND4J need not start before the first use of this class:
 * that takes longer than all else in a short command, and the built-in models need only its BLAS.
 */
final class Nd4jViews {
  /** Keeps the memory for as long as somebody holds an array of it. */
  private static final class Holding extends FloatPointer {
    private final NativeBlock block;

    Holding(NativeBlock held, int length) {
      super((Pointer) null);
      block = held;
      address = block.address();
      limit = length;
      capacity = length;
    }
  }

  private Nd4jViews() {}

  /** An array of rank 1 of the first {@code length} floats, at least 1; it frees nothing. */
  static INDArray of(NativeBlock block, int length) {
    FloatPointer floats = new Holding(block, length);
    return Nd4j.create(
        Nd4j.createBuffer(floats, DataType.FLOAT, length, FloatIndexer.create(floats)),
        new long[] {length});
  }
}
