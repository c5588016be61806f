package dev.starling.params;

import static org.bytedeco.openblas.global.openblas_nolapack.CblasNoTrans;
import static org.bytedeco.openblas.global.openblas_nolapack.CblasRowMajor;
import static org.bytedeco.openblas.global.openblas_nolapack.CblasTrans;
import static org.bytedeco.openblas.global.openblas_nolapack.cblas_sgemm;

import org.agrona.BitUtil;

/**
 * Computes a matrix product in tiles that are small enough for OpenBLAS's AVX-512 kernels for small
 * matrices. Those read their operands in place. The general kernel first copies both operands and
 * clears the result, which takes up to half of the time if one dimension is short, as a batch is.
 *
 * <p>The result has the values of the general kernel, on which stored runs depend: both add the
 * terms of an element in order, and the inner dimension is cut at the same places. That does not
 * hold for A·Bᵀ. The constants are those of OpenBLAS 0.3.19. Stateless.
 */
final class TiledProducts {
  private static final boolean HAS_SMALL_KERNELS =
      OpenBlas.kernels().equals(KernelSet.SKYLAKEX.coreName())
          && NativeEnvironment.addressOf("sgemm_small_kernel_nn_SKYLAKEX") != 0;

  /** The largest rows × columns × inner for which OpenBLAS takes a small kernel. */
  private static final int MAX_TILE_TERMS = 1_000_000;

  /**
   * The floats of a vector register. A small kernel sums a remainder of columns in another order.
   */
  private static final int REGISTER_FLOATS = 16;

  /** The part of the result that a small kernel holds in registers. */
  private static final int KERNEL_ROWS = 6;

  private static final int KERNEL_COLUMNS = 64;

  /**
   * OpenBLAS's GEMM_Q: the most terms that the general kernel sums before it adds to the result.
   */
  private static final int MAX_DEPTH = 448;

  /** In a larger product, the general kernel uses its copies often enough to gain by them. */
  private static final long MAX_TERMS = 1L << 24;

  private TiledProducts() {}

  /**
   * Returns whether tiles are faster than one call, and give the same values. Reading B in place
   * pays only if no load crosses a cache line.
   */
  static boolean suits(MatrixView b, MatrixView c) {
    long terms = (long) c.rows() * c.columns() * b.rows();
    return HAS_SMALL_KERNELS
        && terms > MAX_TILE_TERMS
        && terms <= MAX_TERMS
        && b.columns() % REGISTER_FLOATS == 0
        && BitUtil.isAligned(b.cursor().address(), BitUtil.CACHE_LINE_LENGTH);
  }

  /** C ← A·B, or with Aᵀ if {@code transA} says so. The caller has checked the shapes. */
  static void multiply(int transA, MatrixView a, MatrixView b, MatrixView c) {
    int done = 0;
    while (done < b.rows()) {
      int depth = nextDepth(b.rows() - done);
      int tileRows = MAX_TILE_TERMS / (KERNEL_COLUMNS * depth * KERNEL_ROWS) * KERNEL_ROWS;
      for (int row = 0; row < c.rows(); row += tileRows) {
        for (int column = 0; column < c.columns(); column += KERNEL_COLUMNS) {
          cblas_sgemm(
              CblasRowMajor,
              transA,
              CblasNoTrans,
              Math.min(tileRows, c.rows() - row),
              Math.min(KERNEL_COLUMNS, c.columns() - column),
              depth,
              1,
              transA == CblasTrans ? a.cursorAt(done, row) : a.cursorAt(row, done),
              a.columns(),
              b.cursorAt(done, column),
              b.columns(),
              done == 0 ? 0 : 1,
              c.cursorAt(row, column),
              c.columns());
        }
      }
      done += depth;
    }
  }

  /**
   * Cuts the inner dimension as OpenBLAS's {@code level3.c} does, which makes the last two parts
   * about equal.
   */
  private static int nextDepth(int left) {
    if (left >= 2 * MAX_DEPTH) {
      return MAX_DEPTH;
    }
    return left > MAX_DEPTH ? BitUtil.align(left / 2, REGISTER_FLOATS) : left;
  }
}
