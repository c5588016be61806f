package dev.starling.params;

import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.UnsafeApi;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * A fixed-length vector of float32 values in off-heap memory, in native byte order.
 *
 * <p>The vector owns its memory until {@link #close()}, or until it becomes unreachable. After
 * closing, every access throws {@link IllegalStateException}, and a raw {@link #address()} obtained
 * earlier dangles; therefore only the owner's thread may close it. Used by one thread at a time.
 *
 * <p>With a PyTorch model on a GPU, the values may be on a {@link Device}. Every method still
 * works, but reading values then waits for the device, and {@link Kernels} do not.
 */
public final class ParameterVector implements AutoCloseable {
  private static final AtomicLong LIVE_BYTES = new AtomicLong();
  private static final long BYTE_ARRAY_BASE = UnsafeApi.arrayBaseOffset(byte[].class);
  private static final long FLOAT_ARRAY_BASE = UnsafeApi.arrayBaseOffset(float[].class);
  private static final long INT_ARRAY_BASE = UnsafeApi.arrayBaseOffset(int[].class);

  /**
   * Number of values to prefetch; the hardware prefetcher handles the rest of a sequential read.
   */
  private static final int MAX_PREFETCHED = 64;

  static {
    // Loads BLAS with the first vector rather than during a learner's first step.
    OpenBlas.useOneThread();
  }

  private final int length;
  private final FloatCursor cursor = new FloatCursor();

  /** Null if the memory is borrowed. */
  private final NativeBlock block;

  /** Keeps borrowed memory allocated; null if the vector owns its memory. */
  private final Object borrowed;

  /** Created lazily. */
  private INDArray array;

  /** The vector of which this one is a slice, or else this one. */
  private final ParameterVector whole;

  private final int offsetInWhole;

  /** Null while the values are only in the JVM, and in a slice. */
  private DeviceCopy deviceCopy;

  /** Whether others may have the raw memory, so that the values must stay in it. */
  private boolean isPinned;

  /** 0 once closed. */
  private long address;

  private ParameterVector(int length) {
    this.length = length;
    borrowed = null;
    whole = this;
    offsetInWhole = 0;
    // ND4J has no empty buffers, so allocate at least one float.
    block = new NativeBlock(Math.max(Float.BYTES, bytes()));
    address = block.address();
    LIVE_BYTES.addAndGet(bytes());
    Device device = Device.current().filter(Device::guardsVectors).orElse(null);
    if (device == null) {
      fill(0);
    } else {
      // Untouched pages of the block take no memory.
      deviceCopy = device.newCopy(address, length, false);
    }
  }

  private ParameterVector(ByteBuffer memory) {
    length = memory.capacity() / Float.BYTES;
    block = null;
    borrowed = memory;
    whole = this;
    offsetInWhole = 0;
    isPinned = true;
    address = BufferUtil.address(memory);
  }

  private ParameterVector(ParameterVector parent, int offset, int length) {
    this.length = length;
    block = null;
    borrowed = parent;
    whole = parent.whole;
    offsetInWhole = parent.offsetInWhole + offset;
    address = parent.rawAddress(offset, length);
  }

  /**
   * Returns a vector over a part of this one's memory, which must not be used once this one is
   * closed. The part has no {@link #array()}, and closing it frees nothing.
   */
  public ParameterVector slice(int offset, int count) {
    return new ParameterVector(this, offset, count);
  }

  /**
   * Returns a vector over all of a direct buffer, such as a mapped file. The vector has no {@link
   * #array()}, and closing it frees nothing.
   */
  public static ParameterVector over(ByteBuffer memory) {
    return new ParameterVector(memory);
  }

  /** Allocates a vector of {@code length} zeros; {@code length} may be 0. */
  public static ParameterVector allocate(int length) {
    if (length < 0) {
      throw new IllegalArgumentException("length must not be negative, was " + length);
    }
    return new ParameterVector(length);
  }

  /** Returns the total bytes of all vectors not yet closed, for leak detection. */
  public static long liveBytes() {
    return LIVE_BYTES.get();
  }

  /** Returns the number of float32 values. */
  public int length() {
    return length;
  }

  /** Returns the size of the values in bytes. */
  public long bytes() {
    return (long) length * Float.BYTES;
  }

  /**
   * Returns the native address of the first value; valid until {@link #close()}. The vector leaves
   * its {@link Device} for good.
   */
  public long address() {
    pin();
    return address;
  }

  /** Returns a zero-copy ND4J view, for models built on ND4J; valid until {@link #close()}. */
  public INDArray array() {
    pin();
    if (borrowed != null) {
      throw new IllegalStateException("a vector over borrowed memory has no ND4J view");
    }
    if (array == null) {
      array = Nd4jViews.of(block, Math.max(1, length));
    }
    return array;
  }

  public float get(int index) {
    return UnsafeApi.getFloat(addressToRead(index, 1));
  }

  public void set(int index, float value) {
    UnsafeApi.putFloat(addressOf(index, 1), value);
  }

  /**
   * Prefetches the first values into the CPU cache; the result is meaningless. Internal to
   * Starling, and not covered by the compatibility promise.
   */
  public long prefetch() {
    requireOpen();
    long sum = 0;
    for (int at = 0;
        at < Math.min(length, MAX_PREFETCHED) * Float.BYTES;
        at += BitUtil.CACHE_LINE_LENGTH) {
      sum += UnsafeApi.getInt(address + at);
    }
    return sum;
  }

  public void fill(float value) {
    Arithmetic on = Arithmetic.of(this);
    on.fill(length, value, on.target(this, 0, length));
  }

  /** Copies all values of a vector of the same length. */
  public void copyFrom(ParameterVector source) {
    if (source.length != length) {
      throw new IllegalArgumentException(
          "cannot copy " + source.length + " parameters into " + length);
    }
    Arithmetic on = Arithmetic.of(this, source);
    on.copy(length, on.source(source, 0, length), on.target(this, 0, length));
  }

  /** Copies {@code values}, which must be as long as this vector. */
  public void copyFrom(float[] values) {
    if (values.length != length) {
      throw new IllegalArgumentException(
          "cannot copy " + values.length + " parameters into " + length);
    }
    copyFrom(0, values, 0, length);
  }

  /** Copies {@code source} to {@code offset}. The two ranges must not overlap. */
  public void copyFrom(int offset, ParameterView source) {
    Arithmetic on = Arithmetic.of(this, source);
    int count = source.length();
    on.copy(count, on.source(source, 0, count), on.target(this, offset, count));
  }

  /**
   * Bulk-copies {@code count} values from {@code source} at {@code sourceOffset} into this vector
   * at {@code offset}.
   */
  public void copyFrom(int offset, float[] source, int sourceOffset, int count) {
    long to = addressOf(offset, count);
    requireRange(sourceOffset, count, source.length);
    if (count == 1) {
      set(offset, source[sourceOffset]);
      return;
    }
    UnsafeApi.copyMemory(source, arrayOffset(sourceOffset), null, to, (long) count * Float.BYTES);
  }

  /**
   * Bulk-copies {@code count} values from this vector at {@code offset} into {@code target} at
   * {@code targetOffset}. Loops over an array vectorize, whereas loops over {@link #get} do not.
   */
  public void copyTo(int offset, float[] target, int targetOffset, int count) {
    long from = addressToRead(offset, count);
    requireRange(targetOffset, count, target.length);
    if (count == 1) {
      target[targetOffset] = get(offset);
      return;
    }
    UnsafeApi.copyMemory(null, from, target, arrayOffset(targetOffset), (long) count * Float.BYTES);
  }

  /**
   * Copies the raw bits of {@code words}, which need not be floats, to the start of this vector.
   */
  public void copyBitsFrom(int[] words) {
    long to = addressOf(0, words.length);
    UnsafeApi.copyMemory(words, INT_ARRAY_BASE, null, to, (long) words.length * Integer.BYTES);
  }

  /** Copies the raw bits at the start of this vector into {@code words}. */
  public void copyBitsTo(int[] words) {
    long from = addressToRead(0, words.length);
    UnsafeApi.copyMemory(null, from, words, INT_ARRAY_BASE, (long) words.length * Integer.BYTES);
  }

  /**
   * Copies the raw bytes of all values, in native byte order, to {@code target} at {@code
   * targetOffset}.
   */
  public void copyTo(byte[] target, int targetOffset) {
    long from = addressToRead(0, length);
    Objects.checkFromIndexSize(targetOffset, bytes(), (long) target.length);
    UnsafeApi.copyMemory(null, from, target, BYTE_ARRAY_BASE + targetOffset, bytes());
  }

  public float[] toArray() {
    float[] values = new float[length];
    copyTo(0, values, 0, length);
    return values;
  }

  /** Frees the memory. Idempotent; only the owner's thread may call it. */
  @Override
  public void close() {
    if (borrowed != null) {
      address = 0;
    } else if (!isClosed()) {
      LIVE_BYTES.addAndGet(-bytes());
      CloseHelper.close(array);
      leaveDevice();
      block.close();
      array = null;
      address = 0;
    }
  }

  public boolean isClosed() {
    return address == 0;
  }

  /** Returns a BLAS pointer to {@code offset}, valid until the next call. */
  FloatCursor cursorAt(int offset, int count) {
    return cursor.at(addressOf(offset, count));
  }

  /** Returns the vector's one pointer, for the caller to position. */
  FloatCursor cursor() {
    return cursor;
  }

  /** Returns the native address of values that the caller may change, until the next kernel. */
  long addressOf(int offset, int count) {
    return onHost(offset, count, true);
  }

  long addressToRead(int offset, int count) {
    return onHost(offset, count, false);
  }

  private long onHost(int offset, int count, boolean isWritten) {
    long raw = rawAddress(offset, count);
    if (whole.deviceCopy != null) {
      whole.deviceCopy.onHost(offsetInWhole + offset, count, isWritten);
    }
    return raw;
  }

  /** Returns an address whose values may be outdated. */
  long rawAddress(int offset, int count) {
    requireOpen();
    requireRange(offset, count, length);
    return address + (long) offset * Float.BYTES;
  }

  boolean isOnDevice() {
    return whole.deviceCopy != null;
  }

  boolean fetch() {
    return !isOnDevice() || whole.deviceCopy.fetchAll();
  }

  /** Returns whether the device has the latest values of a range, and the JVM has written none. */
  boolean isCurrentOnDevice(int offset, int count) {
    return isOnDevice() && !whole.deviceCopy.isNewerOnHost(offsetInWhole + offset, count);
  }

  /** Returns null if the values are only in the JVM. */
  Device device() {
    return whole.deviceCopy == null ? null : whole.deviceCopy.device();
  }

  /** Returns whether the vector is on the device, or can move there. */
  boolean fits(Device device) {
    return whole.deviceCopy == null ? !whole.isPinned : device.equals(device());
  }

  /** Moves the vector to a device that it {@link #fits}, and returns the address of a range. */
  long addressOn(Device device, int offset, int count, boolean isWritten) {
    whole.requireOpen();
    rawAddress(offset, count);
    if (whole.deviceCopy == null) {
      whole.deviceCopy = device.newCopy(whole.address, whole.length, true);
    }
    return whole.deviceCopy.onDevice(offsetInWhole + offset, count, isWritten);
  }

  private void pin() {
    requireOpen();
    if (!whole.isPinned) {
      whole.addressToRead(0, whole.length);
      whole.leaveDevice();
      whole.isPinned = true;
    }
  }

  private void leaveDevice() {
    if (deviceCopy != null) {
      deviceCopy.free();
      deviceCopy = null;
    }
  }

  static void requireRange(int offset, int count, int length) {
    if (offset < 0 || count < 0 || offset > length - count) {
      throw new IndexOutOfBoundsException(
          "parameters " + offset + " to " + ((long) offset + count) + " of " + length);
    }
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
