package dev.starling.params;

import static org.bytedeco.openblas.global.openblas_nolapack.CblasNoTrans;
import static org.bytedeco.openblas.global.openblas_nolapack.CblasRowMajor;
import static org.bytedeco.openblas.global.openblas_nolapack.CblasTrans;
import static org.bytedeco.openblas.global.openblas_nolapack.blas_get_num_threads;
import static org.bytedeco.openblas.global.openblas_nolapack.cblas_sasum;
import static org.bytedeco.openblas.global.openblas_nolapack.cblas_saxpy;
import static org.bytedeco.openblas.global.openblas_nolapack.cblas_sdot;
import static org.bytedeco.openblas.global.openblas_nolapack.cblas_sgemm;
import static org.bytedeco.openblas.global.openblas_nolapack.cblas_sgemv;
import static org.bytedeco.openblas.global.openblas_nolapack.cblas_snrm2;
import static org.bytedeco.openblas.global.openblas_nolapack.cblas_sscal;

import org.agrona.UnsafeApi;

/**
 * Vector and matrix arithmetic on parameters: BLAS on off-heap memory, with no allocation per call.
 *
 * <p>BLAS runs only on the calling thread ({@code blas_set_num_threads(1)}). Parallelism comes from
 * lanes (worker threads), and extra BLAS threads would only compete with them for cores.
 */
public final class Kernels {
  static {
    OpenBlas.useOneThread();
  }

  /**
   * Parameters mixed per block: 16 KiB of each operand. A multiple of the BLAS kernel's stride, so
   * that the remainder is the same as without blocking and results are bit-identical.
   */
  private static final int MIX_BLOCK = 4096;

  private Kernels() {}

  /** Returns the thread count that the loaded BLAS library reports; expected to be 1. */
  public static int blasThreads() {
    return blas_get_num_threads();
  }

  /**
   * Mixes a received slice into a model: θ[offset…] ← (1−w)·θ[offset…] + w·received. Works in
   * blocks, so that the scaled values are still in the L1 cache for the addition.
   *
   * @param weight w in [0, 1]
   */
  public static void mix(ParameterVector theta, int offset, ParameterView received, float weight) {
    if (received.length() <= ShortVectors.LONGEST && weight == 0.5f) {
      ShortVectors.average(
          received.address(), theta.addressOf(offset, received.length()), received.length());
      return;
    }
    for (int from = 0; from < received.length(); from += MIX_BLOCK) {
      int count = Math.min(MIX_BLOCK, received.length() - from);
      FloatCursor target = theta.cursorAt(offset + from, count);
      scale(count, 1 - weight, target);
      cblas_saxpy(count, weight, received.cursorAt(from), 1, target, 1);
    }
  }

  /** Adds a slice: y[offset…] ← y[offset…] + a·x. */
  public static void axpy(float a, ParameterView x, ParameterVector y, int offset) {
    OpenBlas.keepOneThread();
    int length = x.length();
    cblas_saxpy(length, a, x.cursor(), 1, y.cursorAt(offset, length), 1);
  }

  /**
   * Whether every value is finite and the L1 norm is at most {@code bound}, checked in one
   * vectorized pass. A slice may fail although each value is below the bound, so choose the bound
   * with the slice's length in mind.
   */
  public static boolean isSane(ParameterView values, float bound) {
    int length = values.length();
    return ShortVectors.areFarBelow(values.address(), length, bound)
        || cblas_sasum(length, values.cursor(), 1) <= bound;
  }

  /** Returns the L1 norm. */
  public static float absoluteSum(ParameterView values) {
    return cblas_sasum(values.length(), values.cursor(), 1);
  }

  /** Applies {@link #isSane(ParameterView, float)} to a whole vector. */
  public static boolean isSane(ParameterVector values, float bound) {
    int length = values.length();
    return ShortVectors.areFarBelow(values.address(), length, bound)
        || cblas_sasum(length, values.cursorAt(0, length), 1) <= bound;
  }

  /** Zeroes {@code length} values at {@code offset}. Scaling by 0 would not clear a NaN. */
  public static void clear(ParameterVector x, int offset, int length) {
    x.clear(offset, length);
  }

  /** y ← y + a·x, for vectors of equal length. */
  public static void axpy(float a, ParameterVector x, ParameterVector y) {
    requireSameLength(x, y);
    OpenBlas.keepOneThread();
    int length = x.length();
    cblas_saxpy(length, a, x.cursorAt(0, length), 1, y.cursorAt(0, length), 1);
  }

  /** y[to…] ← y[to…] + x[from…], over {@code length} values of two distinct vectors. */
  public static void add(ParameterVector x, int from, ParameterVector y, int to, int length) {
    requireTwo(x, y);
    cblas_saxpy(length, 1, x.cursorAt(from, length), 1, y.cursorAt(to, length), 1);
  }

  /** x ← a·x. */
  public static void scale(float a, ParameterVector x) {
    scale(a, x, 0, x.length());
  }

  /** x[offset…] ← a·x[offset…], over {@code length} values. */
  public static void scale(float a, ParameterVector x, int offset, int length) {
    scale(length, a, x.cursorAt(offset, length));
  }

  /**
   * x ← a·x, with the bits of {@code sscal}. On x86-64 that kernel uses only SSE, and is slower
   * than a Java loop. For a = 0 it writes zeros instead of multiplying.
   */
  static void scale(int count, float a, FloatCursor x) {
    if (a == 0 || count > FloatWindow.MAX_LENGTH) {
      cblas_sscal(count, a, x, 1);
    } else if (a != 1) {
      FloatWindow.scale(a, x.address(), count);
    }
  }

  /** x·y. */
  public static double dot(ParameterVector x, ParameterVector y) {
    requireSameLength(x, y);
    int length = x.length();
    return cblas_sdot(length, x.cursorAt(0, length), 1, y.cursorAt(0, length), 1);
  }

  /** x·y[offset…], over {@code length} values of two distinct vectors. */
  public static float dot(ParameterVector x, ParameterVector y, int offset, int length) {
    requireTwo(x, y);
    return cblas_sdot(length, x.cursorAt(0, length), 1, y.cursorAt(offset, length), 1);
  }

  /** y[offset…] ← a·x, over {@code length} values of two distinct vectors. */
  public static void multiple(
      float a, ParameterVector x, ParameterVector y, int offset, int length) {
    requireTwo(x, y);
    if (length <= ShortVectors.LONGEST) {
      ShortVectors.multiple(a, x.addressOf(0, length), y.addressOf(offset, length), length);
    } else {
      UnsafeApi.setMemory(y.addressOf(offset, length), (long) length * Float.BYTES, (byte) 0);
      cblas_saxpy(length, a, x.cursorAt(0, length), 1, y.cursorAt(offset, length), 1);
    }
  }

  /** x·x. */
  public static double squaredNorm(ParameterView x) {
    return cblas_sdot(x.length(), x.cursor(), 1, x.cursor(), 1);
  }

  /** Euclidean norm. */
  public static double norm(ParameterVector x) {
    return cblas_snrm2(x.length(), x.cursorAt(0, x.length()), 1);
  }

  /** C ← A·B. C must not overlap A or B. */
  public static void multiply(MatrixView a, MatrixView b, MatrixView c) {
    requireShapes(a.columns() == b.rows() && c.is(a.rows(), b.columns()), "A·B", a, b, c);
    if (c.columns() == 1) {
      multiplyByColumn(a, b, c);
      return;
    }
    gemm(CblasNoTrans, CblasNoTrans, a.columns(), a, b, c);
  }

  /** C ← Aᵀ·B. C must not overlap A or B. */
  public static void multiplyTransposedLeft(MatrixView a, MatrixView b, MatrixView c) {
    requireShapes(a.rows() == b.rows() && c.is(a.columns(), b.columns()), "Aᵀ·B", a, b, c);
    if (c.columns() == 1) {
      multiplyColumnByTransposed(a, b, c);
      return;
    }
    gemm(CblasTrans, CblasNoTrans, a.rows(), a, b, c);
  }

  /** C ← A·Bᵀ. C must not overlap A or B. */
  public static void multiplyTransposedRight(MatrixView a, MatrixView b, MatrixView c) {
    requireShapes(a.columns() == b.columns() && c.is(a.rows(), b.rows()), "A·Bᵀ", a, b, c);
    gemm(CblasNoTrans, CblasTrans, a.columns(), a, b, c);
  }

  // A model with one output avoids GEMM, whose setup would take longer than the arithmetic.

  private static void multiplyByColumn(MatrixView a, MatrixView b, MatrixView c) {
    if (a.rows() == 1) {
      c.set(0, cblas_sdot(a.columns(), a.cursor(), 1, b.cursor(), 1));
    } else {
      gemv(CblasNoTrans, a, b, c);
    }
  }

  private static void multiplyColumnByTransposed(MatrixView a, MatrixView b, MatrixView c) {
    if (a.rows() == 1) {
      c.clear();
      cblas_saxpy(a.columns(), b.get(0), a.cursor(), 1, c.cursor(), 1);
    } else {
      gemv(CblasTrans, a, b, c);
    }
  }

  private static void gemv(int transA, MatrixView a, MatrixView b, MatrixView c) {
    OpenBlas.keepOneThread();
    cblas_sgemv(
        CblasRowMajor,
        transA,
        a.rows(),
        a.columns(),
        1,
        a.cursor(),
        a.columns(),
        b.cursor(),
        1,
        0,
        c.cursor(),
        1);
  }

  private static void gemm(
      int transA, int transB, int inner, MatrixView a, MatrixView b, MatrixView c) {
    OpenBlas.keepOneThread();
    // A view has one cursor, which cannot point to two tiles.
    if (transB == CblasNoTrans && a != b && TiledProducts.suits(b, c)) {
      TiledProducts.multiply(transA, a, b, c);
      return;
    }
    cblas_sgemm(
        CblasRowMajor,
        transA,
        transB,
        c.rows(),
        c.columns(),
        inner,
        1,
        a.cursor(),
        a.columns(),
        b.cursor(),
        b.columns(),
        0,
        c.cursor(),
        c.columns());
  }

  private static void requireShapes(
      boolean fit, String product, MatrixView a, MatrixView b, MatrixView c) {
    if (!fit) {
      throw new IllegalArgumentException(
          "the shapes of C = " + product + " do not fit: A " + a + ", B " + b + ", C " + c);
    }
  }

  private static void requireSameLength(ParameterVector x, ParameterVector y) {
    if (x.length() != y.length()) {
      throw new IllegalArgumentException(
          "vectors of " + x.length() + " and " + y.length() + " parameters");
    }
    requireTwo(x, y);
  }

  /** Rejects aliased arguments: a vector has one cursor, which cannot point to two addresses. */
  private static void requireTwo(ParameterVector x, ParameterVector y) {
    if (x == y) {
      throw new IllegalArgumentException("a vector cannot be combined with itself: pass two");
    }
  }
}
