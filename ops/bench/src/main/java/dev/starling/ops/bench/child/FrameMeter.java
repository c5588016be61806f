package dev.starling.ops.bench.child;

import dev.starling.cluster.frames.FrameWatch;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Counts the parameter bytes that a lane mixes, and measures each frame's age: the time from being
 * written into the sender's log to being mixed. The sender overwrites the frame's first parameters
 * with its time, as floats in [0, 1) that pass every check. Both nodes must share a clock. One lane
 * writes, and any thread reads.
 */
final class FrameMeter implements FrameWatch {
  private static final int STAMP_FLOATS = 3;
  private static final int STAMP_BYTES = STAMP_FLOATS * Float.BYTES;

  /** A float holds up to 24 bits exactly. */
  private static final int BITS_PER_FLOAT = 21;

  private static final int RADIX = 1 << BITS_PER_FLOAT;
  private static final int SIGNIFICANT_DIGITS = 3;

  private final NanoClock clock;
  private final boolean measuresAge;
  private final UnsafeBuffer stamp = new UnsafeBuffer(0, 0);
  private final AtomicLong mixedBytes = new AtomicLong();
  private final SingleWriterRecorder agesNs = new SingleWriterRecorder(SIGNIFICANT_DIGITS);

  /**
   * @param measuresAge false to leave the frames unchanged; must be the same on both nodes
   */
  FrameMeter(NanoClock clock, boolean measuresAge) {
    this.clock = clock;
    this.measuresAge = measuresAge;
  }

  @Override
  public void onWritten(long address, int bytes) {
    if (measuresAge && bytes >= STAMP_BYTES) {
      stamp.wrap(address, STAMP_BYTES);
      long nowNs = clock.nanoTime();
      for (int i = 0; i < STAMP_FLOATS; i++) {
        long digit = (nowNs >> (i * BITS_PER_FLOAT)) & (RADIX - 1);
        stamp.putFloat(i * Float.BYTES, (float) digit / RADIX);
      }
    }
  }

  @Override
  public void onMixed(long address, int bytes) {
    mixedBytes.addAndGet(bytes);
    if (measuresAge && bytes >= STAMP_BYTES) {
      stamp.wrap(address, STAMP_BYTES);
      long writtenNs = 0;
      for (int i = 0; i < STAMP_FLOATS; i++) {
        writtenNs |= (long) (stamp.getFloat(i * Float.BYTES) * RADIX) << (i * BITS_PER_FLOAT);
      }
      agesNs.recordValue((clock.nanoTime() - writtenNs) & Long.MAX_VALUE);
    }
  }

  long mixedBytes() {
    return mixedBytes.get();
  }

  /** Returns the ages of the frames mixed since the previous call. */
  Histogram takeAgesNs() {
    return agesNs.getIntervalHistogram();
  }
}
