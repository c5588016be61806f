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

import org.agrona.UnsafeApi;

/**
 * Vector and matrix arithmetic on parameters: BLAS on off-heap memory, with no allocation per call.
 * The element-wise operations on a vector that is on a {@link Device} are queued there.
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
    Arithmetic on = Arithmetic.of(theta, received);
    int length = received.length();
    if (length <= ShortVectors.LONGEST && weight == 0.5f && on instanceof HostArithmetic) {
      ShortVectors.average(received.address(), theta.addressOf(offset, length), length);
      return;
    }
    for (int from = 0, count; from < length; from += count) {
      count = Math.min(on.blockLength(MIX_BLOCK), length - from);
      on.blend(
          count, weight, on.source(received, from, count), on.target(theta, offset + from, count));
    }
  }

  /** Adds a slice: y[offset…] ← y[offset…] + a·x. */
  public static void axpy(float a, ParameterView x, ParameterVector y, int offset) {
    OpenBlas.keepOneThread();
    Arithmetic on = Arithmetic.of(y, x);
    int length = x.length();
    on.axpy(length, a, on.source(x, 0, length), on.target(y, offset, length));
  }

  /**
   * Whether every value is finite and the L1 norm is at most {@code bound}, checked in one
   * vectorized pass. A slice may fail although each value is below the bound, so choose the bound
   * with the slice's length in mind.
   */
  public static boolean isSane(ParameterView values, float bound) {
    boolean isKnown =
        values.isCurrentOnDevice()
            ? Device.guards(values)
            : ShortVectors.areFarBelow(values.address(), values.length(), bound);
    return isKnown || absoluteSum(values) <= bound;
  }

  /** Returns the L1 norm. */
  public static float absoluteSum(ParameterView values) {
    Device device = values.device();
    int length = values.length();
    return values.isCurrentOnDevice()
        ? device.absoluteSum(length, device.source(values, 0, length))
        : cblas_sasum(length, values.cursor(), 1);
  }

  /** Applies {@link #isSane(ParameterView, float)} to a whole vector. */
  public static boolean isSane(ParameterVector values, float bound) {
    int length = values.length();
    if (values.isOnDevice()) {
      return isSane(new ParameterView().wrap(values, 0, length), bound);
    }
    return ShortVectors.areFarBelow(values.addressOf(0, length), length, bound)
        || cblas_sasum(length, values.cursorAt(0, length), 1) <= bound;
  }

  /** Zeroes {@code length} values at {@code offset}. Scaling by 0 would not clear a NaN. */
  public static void clear(ParameterVector x, int offset, int length) {
    Arithmetic on = Arithmetic.of(x);
    on.fill(length, 0, on.target(x, offset, length));
  }

  /** y ← y + a·x, for vectors of equal length. */
  public static void axpy(float a, ParameterVector x, ParameterVector y) {
    requireSameLength(x, y);
    OpenBlas.keepOneThread();
    axpy(a, x, 0, y, 0, x.length());
  }

  /** y ← y + a·x, in one range of two distinct vectors. */
  public static void axpy(float a, ParameterVector x, ParameterVector y, LayerRange range) {
    axpy(a, x, range.offset(), y, range.offset(), range.length());
  }

  private static void axpy(
      float a, ParameterVector x, int from, ParameterVector y, int to, int length) {
    requireTwo(x, y);
    Arithmetic on = Arithmetic.of(y, x);
    on.axpy(length, a, on.source(x, from, length), on.target(y, to, length));
  }

  /** y ← a·x + b·y, for vectors of equal length. */
  public static void axpby(float a, ParameterVector x, float b, ParameterVector y) {
    requireSameLength(x, y);
    OpenBlas.keepOneThread();
    Arithmetic on = Arithmetic.of(y, x);
    FloatCursor target = on.target(y, 0, y.length());
    on.scale(y.length(), b, target);
    on.axpy(y.length(), a, on.source(x, 0, x.length()), target);
  }

  /** y[to…] ← y[to…] + x[from…], over {@code length} values of two distinct vectors. */
  public static void add(ParameterVector x, int from, ParameterVector y, int to, int length) {
    axpy(1, x, from, y, to, length);
  }

  /** y[to…] ← x[from…], over {@code length} values of two distinct vectors. */
  public static void copy(ParameterVector x, int from, ParameterVector y, int to, int length) {
    requireTwo(x, y);
    Arithmetic on = Arithmetic.of(y, x);
    on.copy(length, on.source(x, from, length), on.target(y, to, length));
  }

  /** y ← x, in one range of two distinct vectors. */
  public static void copy(ParameterVector x, ParameterVector y, LayerRange range) {
    copy(x, range.offset(), y, range.offset(), range.length());
  }

  /** Moves each value in a range of x into the interval between those of a and b. */
  public static void clamp(
      ParameterVector x, ParameterVector a, ParameterVector b, LayerRange range) {
    Arithmetic on = Arithmetic.of(x, a, b, b);
    int offset = range.offset();
    int count = range.length();
    on.clamp(
        count,
        on.target(a, offset, count),
        on.target(b, offset, count),
        on.target(x, offset, count));
  }

  /** x ← a·x. */
  public static void scale(float a, ParameterVector x) {
    scale(a, x, 0, x.length());
  }

  /** x[offset…] ← a·x[offset…], over {@code length} values. */
  public static void scale(float a, ParameterVector x, int offset, int length) {
    Arithmetic on = Arithmetic.of(x);
    on.scale(length, a, on.target(x, offset, length));
  }

  /** x ← x·min(1, c/(‖x‖ + 10⁻⁶)), as PyTorch's {@code clip_grad_norm_}. */
  public static void clipNorm(ParameterVector x, float maxNorm) {
    if (Arithmetic.of(x) instanceof Device device) {
      device.clipNorm(x.length(), maxNorm, device.target(x, 0, x.length()));
    } else {
      scale((float) Math.min(1, maxNorm / (norm(x) + 1e-6)), x);
    }
  }

  /** x·y. */
  public static double dot(ParameterVector x, ParameterVector y) {
    requireSameLength(x, y);
    Arithmetic on = Arithmetic.of(y, x);
    int length = x.length();
    if (on instanceof Device device && device.equals(y.device())) {
      FloatCursor first = device.source(x, 0, length);
      return DeviceQueue.numberIn(device.dot(length, first, device.source(y, 0, length)).await());
    }
    on = HostArithmetic.INSTANCE;
    return cblas_sdot(length, on.source(x, 0, length), 1, on.source(y, 0, length), 1);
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
    return cblas_snrm2(x.length(), HostArithmetic.INSTANCE.source(x, 0, x.length()), 1);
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
