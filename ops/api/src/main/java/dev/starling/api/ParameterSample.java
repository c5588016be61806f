package dev.starling.api;

import java.nio.FloatBuffer;

/**
 * Evenly spaced values of a member's parameters, as they were when the trainer last called its
 * {@link GroupMember}. They tell another thread whether the trainer has since swapped other weights
 * in, such as a moving average, which no newcomer may receive. Thread-safe.
 */
final class ParameterSample {
  private static final int MAX_VALUES = 256;

  private final FloatBuffer parameters;
  private final int[] bits;

  ParameterSample(FloatBuffer parameters) {
    this.parameters = parameters;
    bits = new int[Math.min(MAX_VALUES, parameters.limit())];
    take();
  }

  synchronized void take() {
    for (int i = 0; i < bits.length; i++) {
      bits[i] = bitsAt(i);
    }
  }

  synchronized boolean isUnchanged() {
    for (int i = 0; i < bits.length; i++) {
      if (bits[i] != bitsAt(i)) {
        return false;
      }
    }
    return true;
  }

  private int bitsAt(int i) {
    long index = (long) i * (parameters.limit() - 1) / Math.max(1, bits.length - 1);
    return Float.floatToRawIntBits(parameters.get((int) index));
  }
}
