package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Measures the rate at which a back-pressured stream drains. Time without back-pressure is left
 * out, because the sender then sets the rate, and not the link. Pure; used by one thread.
 */
final class DrainRate {
  /** The shortest time over which the rate is averaged, and the time for which a refusal counts. */
  static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(1);

  private long lastRefusalNs;
  private long windowStartNs;
  private long windowStartBytes;
  private double nsPerByte;

  DrainRate(long nowNs) {
    lastRefusalNs = nowNs - WINDOW_NS;
  }

  /** Records that the stream refused a frame at this position. */
  void onRefused(long positionBytes, long nowNs) {
    if (!isBackPressured(nowNs)) {
      nsPerByte = 0;
      startWindow(positionBytes, nowNs);
    }
    lastRefusalNs = nowNs;
  }

  /**
   * Ends the current window if it is long enough, and returns the time per byte in the last one.
   *
   * @return 0 unless the current back-pressure has lasted for a window
   */
  double nsPerByte(long positionBytes, long nowNs) {
    if (!isBackPressured(nowNs)) {
      return 0;
    }
    if (nowNs - windowStartNs >= WINDOW_NS) {
      long bytes = positionBytes - windowStartBytes;
      nsPerByte = bytes > 0 ? (double) (nowNs - windowStartNs) / bytes : 0;
      startWindow(positionBytes, nowNs);
    }
    return nsPerByte;
  }

  private boolean isBackPressured(long nowNs) {
    return nowNs - lastRefusalNs < WINDOW_NS;
  }

  private void startWindow(long positionBytes, long nowNs) {
    windowStartNs = nowNs;
    windowStartBytes = positionBytes;
  }
}
