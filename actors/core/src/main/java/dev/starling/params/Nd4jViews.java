package dev.starling.params;

import org.bytedeco.javacpp.FloatPointer;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.javacpp.indexer.FloatIndexer;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;

/**
 * Exposes native memory as ND4J arrays without copying. A separate class, so that ND4J can be
 * initialised lazily: its startup would dominate a short command, and the built-in models need only
 * its BLAS.
 */
final class Nd4jViews {
  /** Keeps the block reachable, and so allocated, while an array refers to it. */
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

  static {
    Nd4j.getBackend();
    OpenBlas.useOneThread();
  }

  private Nd4jViews() {}

  /** Wraps the first {@code length} floats (at least 1) as a rank-1 array that frees no memory. */
  static INDArray of(NativeBlock block, int length) {
    FloatPointer floats = new Holding(block, length);
    return Nd4j.create(
        Nd4j.createBuffer(floats, DataType.FLOAT, length, FloatIndexer.create(floats)),
        new long[] {length});
  }
}
