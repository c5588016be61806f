package dev.starling.params;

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
    Arithmetic on = Arithmetic.of(y, z, p, p);
    for (int from = 0, count; from < received.length(); from += count) {
      count = Math.min(on.blockLength(BLOCK), received.length() - from);
      FloatCursor slice = on.source(received, from, count);
      FloatCursor pushed = on.target(y, offset + from, count);
      on.blend(count, a, slice, on.target(z, offset + from, count));
      on.blend(count, w, slice, pushed);
      if (q > 0) {
        release(on, count, q, on.target(p, offset + from, count), pushed);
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
    Arithmetic on = Arithmetic.of(y, z, p, p);
    for (int from = 0, count; from < move.length(); from += count) {
      count = Math.min(on.blockLength(BLOCK), move.length() - from);
      FloatCursor slice = on.source(move, from, count);
      FloatCursor pushed = on.target(y, offset + from, count);
      FloatCursor anchor = on.target(z, offset + from, count);
      on.blend(count, a * s, pushed, anchor);
      on.axpy(count, 2 * a, slice, anchor);
      on.axpy(count, 1, slice, pushed);
      if (q > 0) {
        release(on, count, q, on.target(p, offset + from, count), pushed);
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
    Arithmetic on = Arithmetic.of(y, z, p, x);
    for (int from = 0, count; from < length; from += count) {
      count = Math.min(on.blockLength(BLOCK), length - from);
      if (q > 0) {
        release(on, count, q, on.target(p, from, count), on.target(y, from, count));
      }
      FloatCursor point = on.target(x, from, count);
      on.copy(count, on.target(z, from, count), point);
      on.blend(count, nu, on.target(y, from, count), point);
      on.axpy(count, 1, point, on.target(p, from, count));
    }
  }

  /** Writes the drift to x: x ← (1−ν)·z + ν·y − (y − p). */
  public static void drift(
      ParameterVector y, ParameterVector z, ParameterVector p, ParameterVector x, float nu) {
    int length = x.length();
    Arithmetic on = Arithmetic.of(y, z, p, x);
    for (int from = 0, count; from < length; from += count) {
      count = Math.min(on.blockLength(BLOCK), length - from);
      FloatCursor drift = on.target(x, from, count);
      on.copy(count, on.target(p, from, count), drift);
      on.axpy(count, nu - 1, on.target(y, from, count), drift);
      on.axpy(count, 1 - nu, on.target(z, from, count), drift);
    }
  }

  /**
   * Does the first part of {@link #endStep}, p ← p − x, and leaves the optimizer's step in x: x ← x
   * − (1−ν)·z − ν·y.
   */
  public static void collectStep(
      ParameterVector y, ParameterVector z, ParameterVector p, ParameterVector x, float nu) {
    int length = x.length();
    Arithmetic on = Arithmetic.of(y, z, p, x);
    for (int from = 0, count; from < length; from += count) {
      count = Math.min(on.blockLength(BLOCK), length - from);
      FloatCursor point = on.target(x, from, count);
      on.axpy(count, -1, point, on.target(p, from, count));
      on.axpy(count, nu - 1, on.target(z, from, count), point);
      on.axpy(count, -nu, on.target(y, from, count), point);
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
    Arithmetic on = Arithmetic.of(y, z, p, x == null ? p : x);
    for (int from = 0, count; from < length; from += count) {
      count = Math.min(on.blockLength(BLOCK), length - from);
      FloatCursor pending = on.target(p, from, count);
      FloatCursor pushed = on.target(y, from, count);
      if (x != null) {
        on.axpy(count, -1, on.target(x, from, count), pending);
      }
      release(on, count, q, pending, pushed);
      if (b > 0) {
        on.blend(count, b, pushed, on.target(z, from, count));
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
    Arithmetic on = Arithmetic.of(y, z, x, x0);
    for (int from = 0, count; from < length; from += count) {
      count = Math.min(on.blockLength(BLOCK), length - from);
      FloatCursor pushed = on.target(y, from, count);
      FloatCursor average = on.target(z, from, count);
      FloatCursor point = on.target(x, from, count);
      FloatCursor start = on.target(x0, from, count);
      on.axpy(count, -1, start, point);
      on.axpy(count, gain, point, pushed);
      // Working on y − z leaves a parameter that is never trained exactly as it is.
      on.copy(count, pushed, start);
      on.axpy(count, -1, average, start);
      on.axpy(count, a, start, average);
      on.copy(count, average, point);
      on.axpy(count, nu * (1 - a), start, point);
      on.copy(count, point, start);
    }
  }

  private static void release(
      Arithmetic on, int count, float q, FloatCursor pending, FloatCursor pushed) {
    on.axpy(count, -q, pending, pushed);
    on.scale(count, 1 - q, pending);
  }
}
