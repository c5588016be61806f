package dev.starling.params;

import java.lang.ref.Cleaner;
import org.agrona.BitUtil;
import org.agrona.UnsafeApi;

/**
 * Memory outside the heap that begins with a line of the cache. It is given back when it is closed,
 * or else some time after nobody holds it any more. Used by one thread at a time.
 */
final class NativeBlock implements AutoCloseable {
  private static final Cleaner CLEANER = Cleaner.create();

  private final long address;
  private final Cleaner.Cleanable release;

  /** Of any content; {@code bytes} may be 0. */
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
