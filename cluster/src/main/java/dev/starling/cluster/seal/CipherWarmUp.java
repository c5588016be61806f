package dev.starling.cluster.seal;

import dev.starling.platform.Daemons;
import dev.starling.platform.Platform;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Seals and opens small frames until the JIT compiler has compiled the cipher. The JDK uses the
 * processor's AES instructions only in code that C2 has compiled, which takes thousands of calls
 * whatever their size. With frames of 64 KB, the first model would pass 35 times slower. The frames
 * have a key of their own and are sent nowhere.
 */
public final class CipherWarmUp {
  /**
   * Three times the calls after which HotSpot queues a method for C2 by default. The number also
   * suffices under the launcher's higher thresholds, because loop iterations count too.
   */
  private static final int QUICK_FRAMES = 15_000;

  /** HotSpot drops a queued method that has not run for 50 ms, so calls trickle on for 5 s. */
  private static final int SLOW_FRAMES = 5_000;

  private static final int FRAMES_PER_PAUSE = 10;
  private static final long PAUSE_NS = 10_000_000;

  /** Sizes up to this one take the same branches of the cipher as large frames do. */
  private static final int MAX_FRAME_BYTES = 1024;

  private static final AtomicBoolean HAS_STARTED = new AtomicBoolean();

  private CipherWarmUp() {}

  /** Starts the warm-up on a daemon thread, once per JVM. */
  public static void start() {
    if (!HAS_STARTED.getAndSet(true)) {
      Daemons.start("cipher-warm-up", CipherWarmUp::run);
    }
  }

  private static void run() {
    if (!Platform.hasOptimizingCompiler()) {
      return;
    }
    int maxBytes = MAX_FRAME_BYTES + FrameSealer.OVERHEAD_BYTES;
    RunSecret secret = RunSecret.draw();
    FrameSealer sealer = new RunSeal(secret, 0).newSealer(0, 0, maxBytes);
    FrameOpener opener = new FrameOpener(new RunSeal(secret, 0), maxBytes);
    UnsafeBuffer room = new UnsafeBuffer(BufferUtil.allocateDirectAligned(maxBytes, Long.BYTES));
    for (int frame = 0; frame < QUICK_FRAMES + SLOW_FRAMES; frame++) {
      int bytes = maxBytes - frame * Float.BYTES % MAX_FRAME_BYTES;
      sealer.seal(room, 0, bytes);
      opener.open(room, 0, bytes, 0, 0);
      if (frame >= QUICK_FRAMES && frame % FRAMES_PER_PAUSE == 0) {
        LockSupport.parkNanos(PAUSE_NS);
      }
    }
  }
}
