package dev.starling.params;

import static org.bytedeco.openblas.global.openblas_nolapack.cblas_saxpy;
import static org.bytedeco.openblas.global.openblas_nolapack.cblas_sdot;

import org.agrona.UnsafeApi;

/**
 * The fused passes of anchored gossip over the pushed model y, the anchor z and the pending steps
 * p, and the one pass of primal gossip. Each pass works in blocks that stay in the CPU cache, so it
 * reads every vector from memory once. All vectors must be distinct and of equal length. Allocates
 * nothing; stateless.
 */
public final class AnchorKernels {
  /**
   * Parameters per block: 8 KiB of each of four operands fit in the L1 cache. Results are the same
   * for any multiple of the BLAS kernels' stride.
   */
  private static final int BLOCK = 2048;

  private AnchorKernels() {}

  /**
   * Mixes a received slice r, which starts at {@code offset}, and releases pending steps:
   *
   * <pre>  z ← (1−a)·z + a·r     y ← (1−w)·y + w·r − q·p     p ← (1−q)·p</pre>
   *
   * @param q 0 leaves p unread
   */
  public static void mix(
      ParameterVector y,
      ParameterVector z,
      ParameterVector p,
      int offset,
      ParameterView received,
      float w,
      float a,
      float q) {
    for (int from = 0; from < received.length(); from += BLOCK) {
      int count = Math.min(BLOCK, received.length() - from);
      FloatCursor slice = received.cursorAt(from);
      FloatCursor pushed = y.cursorAt(offset + from, count);
      blend(count, a, slice, z.cursorAt(offset + from, count));
      blend(count, w, slice, pushed);
      if (q > 0) {
        release(count, q, p.cursorAt(offset + from, count), pushed);
      }
    }
  }

  /**
   * Adds a slice m of a move, which starts at {@code offset}. The anchor takes the other machine's
   * mean model as a received one. That model lies 2·m from this machine's mean, of which y is the
   * share s, and z stands for the rest:
   *
   * <pre>  z ← z + a·(s·(y − z) + 2·m)     y ← y + m − q·p     p ← (1−q)·p</pre>
   */
  public static void move(
      ParameterVector y,
      ParameterVector z,
      ParameterVector p,
      int offset,
      ParameterView move,
      float a,
      float s,
      float q) {
    for (int from = 0; from < move.length(); from += BLOCK) {
      int count = Math.min(BLOCK, move.length() - from);
      FloatCursor slice = move.cursorAt(from);
      FloatCursor pushed = y.cursorAt(offset + from, count);
      FloatCursor anchor = z.cursorAt(offset + from, count);
      blend(count, a * s, pushed, anchor);
      cblas_saxpy(count, 2 * a, slice, 1, anchor, 1);
      cblas_saxpy(count, 1, slice, 1, pushed, 1);
      if (q > 0) {
        release(count, q, p.cursorAt(offset + from, count), pushed);
      }
    }
  }

  /**
   * Begins a step: y ← y − q·p and p ← (1−q)·p, then x ← (1−ν)·z + ν·y and p ← p + x. {@link
   * #endStep} subtracts x again after the optimizer has moved it, which leaves the step in p. The
   * round trip also rounds the negligible entries of p to zero, before they decay to subnormal
   * numbers, which are slow on many CPUs.
   *
   * @param q 0 leaves y unchanged
   */
  public static void beginStep(
      ParameterVector y,
      ParameterVector z,
      ParameterVector p,
      ParameterVector x,
      float nu,
      float q) {
    int length = x.length();
    for (int from = 0; from < length; from += BLOCK) {
      int count = Math.min(BLOCK, length - from);
      if (q > 0) {
        release(count, q, p.cursorAt(from, count), y.cursorAt(from, count));
      }
      FloatCursor point = x.cursorAt(from, count);
      copy(count, z.cursorAt(from, count), point);
      blend(count, nu, y.cursorAt(from, count), point);
      cblas_saxpy(count, 1, point, 1, p.cursorAt(from, count), 1);
    }
  }

  /** Writes the drift to x: x ← (1−ν)·z + ν·y − (y − p). */
  public static void drift(
      ParameterVector y, ParameterVector z, ParameterVector p, ParameterVector x, float nu) {
    int length = x.length();
    for (int from = 0; from < length; from += BLOCK) {
      int count = Math.min(BLOCK, length - from);
      FloatCursor drift = x.cursorAt(from, count);
      copy(count, p.cursorAt(from, count), drift);
      cblas_saxpy(count, nu - 1, y.cursorAt(from, count), 1, drift, 1);
      cblas_saxpy(count, 1 - nu, z.cursorAt(from, count), 1, drift, 1);
    }
  }

  /**
   * Does the first part of {@link #endStep}, p ← p − x, and leaves the optimizer's step in x: x ← x
   * − (1−ν)·z − ν·y.
   */
  public static void collectStep(
      ParameterVector y, ParameterVector z, ParameterVector p, ParameterVector x, float nu) {
    int length = x.length();
    for (int from = 0; from < length; from += BLOCK) {
      int count = Math.min(BLOCK, length - from);
      FloatCursor point = x.cursorAt(from, count);
      cblas_saxpy(count, -1, point, 1, p.cursorAt(from, count), 1);
      cblas_saxpy(count, nu - 1, z.cursorAt(from, count), 1, point, 1);
      cblas_saxpy(count, -nu, y.cursorAt(from, count), 1, point, 1);
    }
  }

  /**
   * Ends a step: p ← p − x, then y ← y − q·p and p ← (1−q)·p, then z ← (1−b)·z + b·y.
   *
   * @param x null after {@link #collectStep}
   * @param b 0 leaves z unread
   */
  public static void endStep(
      ParameterVector y,
      ParameterVector z,
      ParameterVector p,
      ParameterVector x,
      float q,
      float b) {
    int length = y.length();
    for (int from = 0; from < length; from += BLOCK) {
      int count = Math.min(BLOCK, length - from);
      FloatCursor pending = p.cursorAt(from, count);
      FloatCursor pushed = y.cursorAt(from, count);
      if (x != null) {
        cblas_saxpy(count, -1, x.cursorAt(from, count), 1, pending, 1);
      }
      release(count, q, pending, pushed);
      if (b > 0) {
        blend(count, b, pushed, z.cursorAt(from, count));
      }
    }
  }

  /**
   * Ends a block of primal gossip, whose steps have moved x away from x₀:
   *
   * <pre>  y ← y + gain·(x − x₀)     z ← (1−a)·z + a·y     x, x₀ ← (1−ν)·z + ν·y</pre>
   */
  public static void endBlock(
      ParameterVector y,
      ParameterVector z,
      ParameterVector x,
      ParameterVector x0,
      float gain,
      float a,
      float nu) {
    int length = y.length();
    for (int from = 0; from < length; from += BLOCK) {
      int count = Math.min(BLOCK, length - from);
      FloatCursor pushed = y.cursorAt(from, count);
      FloatCursor average = z.cursorAt(from, count);
      FloatCursor point = x.cursorAt(from, count);
      FloatCursor start = x0.cursorAt(from, count);
      cblas_saxpy(count, -1, start, 1, point, 1);
      cblas_saxpy(count, gain, point, 1, pushed, 1);
      // Working on y − z leaves a parameter that is never trained exactly as it is.
      copy(count, pushed, start);
      cblas_saxpy(count, -1, average, 1, start, 1);
      cblas_saxpy(count, a, start, 1, average, 1);
      copy(count, average, point);
      cblas_saxpy(count, nu * (1 - a), start, 1, point, 1);
      copy(count, point, start);
    }
  }

  /**
   * Returns the Euclidean norm in float arithmetic, which may overflow to infinity. {@link
   * Kernels#norm} avoids that, at the cost of a slower kernel.
   */
  public static double norm(ParameterVector x) {
    FloatCursor values = x.cursorAt(0, x.length());
    return Math.sqrt(cblas_sdot(x.length(), values, 1, values, 1));
  }

  /** Faster than {@code scopy}, which on x86-64 uses only SSE. */
  private static void copy(int count, FloatCursor source, FloatCursor target) {
    UnsafeApi.copyMemory(source.address(), target.address(), (long) count * Float.BYTES);
  }

  /** target ← (1−weight)·target + weight·source. */
  private static void blend(int count, float weight, FloatCursor source, FloatCursor target) {
    Kernels.scale(count, 1 - weight, target);
    cblas_saxpy(count, weight, source, 1, target, 1);
  }

  private static void release(int count, float q, FloatCursor pending, FloatCursor pushed) {
    cblas_saxpy(count, -q, pending, 1, pushed, 1);
    Kernels.scale(count, 1 - q, pending);
  }
}
