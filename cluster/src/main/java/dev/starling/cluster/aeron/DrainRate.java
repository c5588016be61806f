package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Measures the rate at which a back-pressured stream drains, from one refusal to a later one: the
 * queue is full at both. After {@link #WINDOW_NS} without a refusal the measurement starts anew,
 * because the sender has then set the rate, and not the link. Pure; used by one thread.
 */
final class DrainRate {
  /** The time over which the rate is averaged, and the time for which a refusal counts. */
  static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(1);

  private long lastRefusalNs;
  private long windowStartNs;
  private long windowStartBytes;
  private boolean isFirstWindow;
  private double nsPerByte;

  DrainRate(long nowNs) {
    lastRefusalNs = nowNs - WINDOW_NS;
  }

  /** Records that the stream refused a frame at this position. */
  void onRefused(long positionBytes, long nowNs) {
    if (!isBackPressured(nowNs)) {
      nsPerByte = 0;
      isFirstWindow = true;
      startWindow(positionBytes, nowNs);
    }
    lastRefusalNs = nowNs;
    long bytes = positionBytes - windowStartBytes;
    boolean isComplete = nowNs - windowStartNs >= WINDOW_NS;
    if (bytes > 0 && (isComplete || isFirstWindow)) {
      nsPerByte = (double) (nowNs - windowStartNs) / bytes;
    }
    if (isComplete) {
      isFirstWindow = false;
      startWindow(positionBytes, nowNs);
    }
  }

  /**
   * Returns the time per byte in the last window, or so far in the first; 0 without back-pressure.
   */
  double nsPerByte(long nowNs) {
    return isBackPressured(nowNs) ? nsPerByte : 0;
  }

  private boolean isBackPressured(long nowNs) {
    return nowNs - lastRefusalNs < WINDOW_NS;
  }

  private void startWindow(long positionBytes, long nowNs) {
    windowStartNs = nowNs;
    windowStartBytes = positionBytes;
  }
}
