package dev.starling.params;

import static org.bytedeco.openblas.global.openblas_nolapack.cblas_sdot;

/**
 * A Euclidean norm that is needed only later, so that nobody waits while a {@link Device} computes
 * it. It uses float arithmetic, and may overflow to infinity. Reusable; used by one thread.
 */
public final class DeferredNorm {
  private double square;

  /** Null if {@link #square} is current. */
  private Device.Result queued;

  /** Takes the norm of the present values. */
  public void measure(ParameterVector x) {
    int length = x.length();
    FloatCursor values = Arithmetic.of(x).source(x, 0, length);
    if (x.device() == null) {
      square = cblas_sdot(length, values, 1, values, 1);
      queued = null;
    } else {
      queued = x.device().dot(length, values, values);
    }
  }

  public double value() {
    if (queued != null) {
      square = DeviceQueue.numberIn(queued.await());
      queued = null;
    }
    return Math.sqrt(square);
  }
}
