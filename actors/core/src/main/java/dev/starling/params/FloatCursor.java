package dev.starling.params;

import org.bytedeco.javacpp.FloatPointer;
import org.bytedeco.javacpp.Pointer;

/**
 * A reusable pointer for BLAS arguments. A {@link FloatPointer} is normally allocated for each
 * address; this one is repositioned, and a call through it costs about 20 ns. It owns and frees no
 * memory. Used by one thread at a time.
 */
final class FloatCursor extends FloatPointer {
  FloatCursor() {
    super((Pointer) null);
  }

  FloatCursor at(long address) {
    this.address = address;
    return this;
  }
}
