package dev.starling.params;

import java.lang.ref.Cleaner;
import org.agrona.BitUtil;
import org.agrona.UnsafeApi;

/**
 * A cache-line-aligned block of off-heap memory. Freed on close, or else by a cleaner once it is
 * unreachable. Used by one thread at a time.
 */
final class NativeBlock implements AutoCloseable {
  private static final Cleaner CLEANER = Cleaner.create();

  private final long address;
  private final Cleaner.Cleanable release;

  /** Allocates uninitialised memory; {@code bytes} may be 0. */
  NativeBlock(long bytes) {
    long allocated = UnsafeApi.allocateMemory(bytes + BitUtil.CACHE_LINE_LENGTH);
    address = BitUtil.align(allocated, (long) BitUtil.CACHE_LINE_LENGTH);
    release = CLEANER.register(this, () -> UnsafeApi.freeMemory(allocated));
  }

  long address() {
    return address;
  }

  @Override
  public void close() {
    release.clean();
  }
}
