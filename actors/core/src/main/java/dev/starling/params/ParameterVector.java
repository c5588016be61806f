package dev.starling.params;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.UnsafeApi;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * A fixed number of float32 values outside the heap, in the machine's byte order.
 *
 * <p>This object owns the memory until {@link #close()}, or until nobody holds it. After that every
 * access is refused with an {@link IllegalStateException}; a raw {@link #address()} taken before is
 * then dangling, which is why only the owner's thread may close. Used by one thread at a time.
 */
public final class ParameterVector implements AutoCloseable {
  private static final AtomicLong LIVE_BYTES = new AtomicLong();
  private static final long BYTE_ARRAY_BASE = UnsafeApi.arrayBaseOffset(byte[].class);
  private static final long FLOAT_ARRAY_BASE = UnsafeApi.arrayBaseOffset(float[].class);
  private static final long INT_ARRAY_BASE = UnsafeApi.arrayBaseOffset(int[].class);

  /** Values; the processor finds more by itself, once they are read in order. */
  private static final int MOST_PEEKED = 64;

  static {
    // Loads BLAS with the first vector, and not in a learner's first step.
    Kernels.useOneThread();
  }

  private final int length;
  private final FloatCursor cursor = new FloatCursor();
  private final NativeBlock block;

  /** Null until it is asked for. */
  private INDArray array;

  /** 0 once closed. */
  private long address;

  private ParameterVector(int length) {
    this.length = length;
    // ND4J has no empty buffers; one float stands in for none.
    block = new NativeBlock(Math.max(Float.BYTES, bytes()));
    address = block.address();
    LIVE_BYTES.addAndGet(bytes());
    fill(0);
  }

  /** A vector of {@code length} zeros; {@code length} may be 0. */
  public static ParameterVector allocate(int length) {
    if (length < 0) {
      throw new IllegalArgumentException("length must not be negative, was " + length);
    }
    return new ParameterVector(length);
  }

  /** Bytes of all vectors that are not closed yet: 0 when nothing leaks. */
  public static long liveBytes() {
    return LIVE_BYTES.get();
  }

  /** Number of float32 values. */
  public int length() {
    return length;
  }

  /** Size of the payload in bytes. */
  public long bytes() {
    return (long) length * Float.BYTES;
  }

  /** Where the first value lies; valid until {@link #close()}. */
  public long address() {
    requireOpen();
    return address;
  }

  /** The same memory as ND4J sees it, for networks of its own; valid until {@link #close()}. */
  public INDArray array() {
    requireOpen();
    if (array == null) {
      array = Nd4jViews.of(block, Math.max(1, length));
    }
    return array;
  }

  public float get(int index) {
    return UnsafeApi.getFloat(addressOf(index));
  }

  public void set(int index, float value) {
    UnsafeApi.putFloat(addressOf(index), value);
  }

  /**
   * Reads the first values into the cache; what it returns means nothing. For Starling itself: not
   * promised to stay.
   */
  public long prefetch() {
    requireOpen();
    long sum = 0;
    for (int at = 0;
        at < Math.min(length, MOST_PEEKED) * Float.BYTES;
        at += BitUtil.CACHE_LINE_LENGTH) {
      sum += UnsafeApi.getInt(address + at);
    }
    return sum;
  }

  public void fill(float value) {
    requireOpen();
    if (Float.floatToRawIntBits(value) == 0) {
      UnsafeApi.setMemory(address, bytes(), (byte) 0);
      return;
    }
    for (int i = 0; i < length; i++) {
      UnsafeApi.putFloat(address + (long) i * Float.BYTES, value);
    }
  }

  /** Copies all values of a vector of the same length. */
  public void copyFrom(ParameterVector source) {
    if (source.length != length) {
      throw new IllegalArgumentException(
          "cannot copy " + source.length + " parameters into " + length);
    }
    UnsafeApi.copyMemory(source.address(), address(), bytes());
  }

  /** Copies {@code values}, which must be as long as this vector. */
  public void copyFrom(float[] values) {
    if (values.length != length) {
      throw new IllegalArgumentException(
          "cannot copy " + values.length + " parameters into " + length);
    }
    copyFrom(0, values, 0, length);
  }

  /** Copies {@code source}, which must lie elsewhere, to {@code offset} and what follows. */
  public void copyFrom(int offset, ParameterView source) {
    requireOpen();
    requireRange(offset, source.length(), length);
    UnsafeApi.copyMemory(
        source.address(), byteAddress(offset), (long) source.length() * Float.BYTES);
  }

  /**
   * Writes {@code count} values of {@code source}, from {@code sourceOffset} on, at {@code offset}:
   * one bulk copy.
   */
  public void copyFrom(int offset, float[] source, int sourceOffset, int count) {
    requireOpen();
    requireRange(offset, count, length);
    requireRange(sourceOffset, count, source.length);
    if (count == 1) {
      set(offset, source[sourceOffset]);
      return;
    }
    UnsafeApi.copyMemory(
        source, arrayOffset(sourceOffset), null, byteAddress(offset), (long) count * Float.BYTES);
  }

  /**
   * Reads {@code count} values at {@code offset} into {@code target}, from {@code targetOffset} on:
   * one bulk copy. A loop over an array vectorizes where one over off-heap memory does not.
   */
  public void copyTo(int offset, float[] target, int targetOffset, int count) {
    requireOpen();
    requireRange(offset, count, length);
    requireRange(targetOffset, count, target.length);
    if (count == 1) {
      target[targetOffset] = get(offset);
      return;
    }
    UnsafeApi.copyMemory(
        null, byteAddress(offset), target, arrayOffset(targetOffset), (long) count * Float.BYTES);
  }

  /** Writes {@code words} bit for bit from the first value on: they stand for something else. */
  public void copyBitsFrom(int[] words) {
    requireOpen();
    requireRange(0, words.length, length);
    UnsafeApi.copyMemory(words, INT_ARRAY_BASE, null, address, (long) words.length * Integer.BYTES);
  }

  /** Reads them back. */
  public void copyBitsTo(int[] words) {
    requireOpen();
    requireRange(0, words.length, length);
    UnsafeApi.copyMemory(null, address, words, INT_ARRAY_BASE, (long) words.length * Integer.BYTES);
  }

  /**
   * Copies all values, bit for bit in the machine's byte order, to {@code target} from {@code
   * targetOffset} on.
   */
  public void copyTo(byte[] target, int targetOffset) {
    requireOpen();
    Objects.checkFromIndexSize(targetOffset, bytes(), (long) target.length);
    UnsafeApi.copyMemory(null, address, target, BYTE_ARRAY_BASE + targetOffset, bytes());
  }

  public float[] toArray() {
    float[] values = new float[length];
    copyTo(0, values, 0, length);
    return values;
  }

  /** Gives the memory back. Only the owner's thread may; a second call does nothing. */
  @Override
  public void close() {
    if (!isClosed()) {
      LIVE_BYTES.addAndGet(-bytes());
      CloseHelper.close(array);
      block.close();
      array = null;
      address = 0;
    }
  }

  public boolean isClosed() {
    return address == 0;
  }

  /** A BLAS argument at {@code offset}, valid until the next call. */
  FloatCursor cursorAt(int offset, int count) {
    return cursor.at(addressOf(offset, count));
  }

  long addressOf(int offset, int count) {
    requireOpen();
    requireRange(offset, count, length);
    return byteAddress(offset);
  }

  static void requireRange(int offset, int count, int length) {
    if (offset < 0 || count < 0 || offset > length - count) {
      throw new IndexOutOfBoundsException(
          "parameters " + offset + " to " + ((long) offset + count) + " of " + length);
    }
  }

  private long addressOf(int index) {
    return addressOf(index, 1);
  }

  private long byteAddress(int index) {
    return address + (long) index * Float.BYTES;
  }

  private static long arrayOffset(int index) {
    return FLOAT_ARRAY_BASE + (long) index * Float.BYTES;
  }

  private void requireOpen() {
    if (isClosed()) {
      throw new IllegalStateException("the vector of " + length + " parameters is closed");
    }
  }
}
