package dev.starling.params;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.UnsafeApi;

/**
 * Sends operations to a {@link Device} without waiting for them, and pairs the replies with those
 * who have asked. A request is a run of operations, of which only the last may have a result.
 *
 * <p>Queueing never fails: a failure is kept, and is thrown by each {@link Reply} that it costs.
 * The device's lock guards this object.
 */
final class DeviceQueue {
  /** The replies of so many requests fit a pipe, so the two sides never both wait to write. */
  private static final int MAX_UNANSWERED = 1024;

  private static final int FLUSH_BYTES = 1 << 15;
  private static final long BYTE_ARRAY_BASE = UnsafeApi.arrayBaseOffset(byte[].class);

  /**
   * The operations, as in {@code starling_worker/vectors.py}. Each is its ordinal and a count as
   * ints, then its addresses as longs, then its floats, and then any payload, in native byte order.
   */
  enum Operation {
    ALLOCATE,
    FREE,
    WRITE,
    READ,
    FILL,
    COPY,
    SCALE,
    AXPY,
    BLEND,
    CLAMP,
    ADAM,
    DOT,
    ABSOLUTE_SUM,
    MASK,
    TRAIN,
    CALL,
    CLIP
  }

  private final Device device;
  private final Device.Link link;
  private final ArrayDeque<Reply> unanswered = new ArrayDeque<>();
  private final ExpandableArrayBuffer request = new ExpandableArrayBuffer(2 * FLUSH_BYTES);
  private int length;

  /** The first failure, which is the cause of all later ones; null if there is none. */
  private RuntimeException failure;

  /** The result of one request, which may not have arrived yet. */
  final class Reply implements Device.Result {
    private boolean hasArrived;

    /** Null if the request has failed. */
    private byte[] bytes;

    @Override
    public ByteBuffer await() {
      ByteBuffer result = orNull();
      if (result == null) {
        throw failure;
      }
      return result;
    }

    /** Like {@link #await}, for a caller that must not fail. */
    ByteBuffer orNull() {
      synchronized (device) {
        device.countWait();
        while (!hasArrived) {
          receive();
        }
        return bytes == null ? null : ByteBuffer.wrap(bytes);
      }
    }
  }

  DeviceQueue(Device device, Device.Link link) {
    this.device = device;
    this.link = link;
  }

  DeviceQueue begin(Operation operation, int count) {
    if (length >= FLUSH_BYTES) {
      flush();
    }
    request.putInt(length, operation.ordinal());
    request.putInt(length + Integer.BYTES, count);
    length += 2 * Integer.BYTES;
    return this;
  }

  DeviceQueue at(long address) {
    request.putLong(length, address);
    length += Long.BYTES;
    return this;
  }

  DeviceQueue number(float value) {
    request.putFloat(length, value);
    length += Float.BYTES;
    return this;
  }

  DeviceQueue payload(byte[] bytes) {
    request.putBytes(length, bytes);
    length += bytes.length;
    return this;
  }

  /** Appends {@code count} values from the JVM's memory. */
  void payload(long hostAddress, int count) {
    int bytes = Math.multiplyExact(count, Float.BYTES);
    request.checkLimit(length + bytes);
    UnsafeApi.copyMemory(null, hostAddress, request.byteArray(), BYTE_ARRAY_BASE + length, bytes);
    length += bytes;
  }

  /** Copies the values of a reply into the JVM's memory. */
  static void copy(ByteBuffer values, long hostAddress) {
    long from = BYTE_ARRAY_BASE + values.arrayOffset();
    UnsafeApi.copyMemory(values.array(), from, null, hostAddress, values.remaining());
  }

  /** Returns the number that a reduction has replied. */
  static double numberIn(ByteBuffer reply) {
    return reply.order(ByteOrder.nativeOrder()).getDouble(0);
  }

  /** Sends the operations that are queued, and returns the result of the last. */
  Reply flush() {
    if (unanswered.size() == MAX_UNANSWERED) {
      receive();
    }
    Reply reply = new Reply();
    try {
      link.post(Arrays.copyOf(request.byteArray(), length));
      unanswered.add(reply);
    } catch (RuntimeException lost) {
      fail(reply, lost);
    }
    length = 0;
    return reply;
  }

  private void receive() {
    Reply oldest = unanswered.remove();
    try {
      oldest.bytes = link.receive();
      oldest.hasArrived = true;
    } catch (RuntimeException failed) {
      fail(oldest, failed);
    }
  }

  private void fail(Reply reply, RuntimeException cause) {
    reply.hasArrived = true;
    failure = failure == null ? cause : failure;
  }
}
