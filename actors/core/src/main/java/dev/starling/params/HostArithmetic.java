package dev.starling.params;

import static org.bytedeco.openblas.global.openblas_nolapack.cblas_saxpy;
import static org.bytedeco.openblas.global.openblas_nolapack.cblas_sscal;

import org.agrona.UnsafeApi;

/** Computes in the JVM's memory, mostly with BLAS. Allocates nothing; stateless. */
final class HostArithmetic implements Arithmetic {
  static final HostArithmetic INSTANCE = new HostArithmetic();

  private HostArithmetic() {}

  @Override
  public int blockLength(int onHost) {
    return onHost;
  }

  @Override
  public FloatCursor target(ParameterVector vector, int offset, int count) {
    return vector.cursorAt(offset, count);
  }

  @Override
  public FloatCursor source(ParameterVector vector, int offset, int count) {
    return vector.cursor().at(vector.addressToRead(offset, count));
  }

  @Override
  public FloatCursor source(ParameterView view, int offset, int count) {
    return view.cursorAt(offset, count);
  }

  @Override
  public void fill(int count, float value, FloatCursor x) {
    if (Float.floatToRawIntBits(value) == 0) {
      UnsafeApi.setMemory(x.address(), (long) count * Float.BYTES, (byte) 0);
      return;
    }
    for (int i = 0; i < count; i++) {
      UnsafeApi.putFloat(x.address() + (long) i * Float.BYTES, value);
    }
  }

  /** Faster than {@code scopy}, which on x86-64 uses only SSE. */
  @Override
  public void copy(int count, FloatCursor x, FloatCursor y) {
    UnsafeApi.copyMemory(x.address(), y.address(), (long) count * Float.BYTES);
  }

  /** Has the bits of {@code sscal}, which on x86-64 uses only SSE and is slower than a loop. */
  @Override
  public void scale(int count, float a, FloatCursor x) {
    if (a == 0 || count > FloatWindow.MAX_LENGTH) {
      cblas_sscal(count, a, x, 1);
    } else if (a != 1) {
      FloatWindow.scale(a, x.address(), count);
    }
  }

  @Override
  public void axpy(int count, float a, FloatCursor x, FloatCursor y) {
    cblas_saxpy(count, a, x, 1, y, 1);
  }

  @Override
  public void blend(int count, float w, FloatCursor x, FloatCursor y) {
    scale(count, 1 - w, y);
    axpy(count, w, x, y);
  }

  @Override
  public void clamp(int count, FloatCursor a, FloatCursor b, FloatCursor x) {
    for (long at = 0; at < (long) count * Float.BYTES; at += Float.BYTES) {
      float first = UnsafeApi.getFloat(a.address() + at);
      float second = UnsafeApi.getFloat(b.address() + at);
      float value = Math.min(Math.max(first, second), UnsafeApi.getFloat(x.address() + at));
      UnsafeApi.putFloat(x.address() + at, Math.max(Math.min(first, second), value));
    }
  }
}
