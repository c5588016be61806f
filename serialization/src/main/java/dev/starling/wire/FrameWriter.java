package dev.starling.wire;

import static dev.starling.wire.FrameLayout.ORDER;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameKind.Payload;
import dev.starling.learning.message.FrameView;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import org.agrona.MutableDirectBuffer;
import org.agrona.UnsafeApi;

/**
 * Encodes the frames of pushes and messages into the transport's memory, copying parameters
 * directly from θ. {@link #push} sets the header fields that the following frames share; {@link
 * #encodeVersions}, {@link #encodeParameters} and {@link #encodeValue} each write one frame. A
 * sending thread reuses one writer, which allocates nothing. Used by one thread.
 */
public final class FrameWriter {
  private final ParameterView slice = new ParameterView();
  private long run;
  private int source;
  private int target;
  private long pushSequence;
  private long sourceVersion;
  private double capacityIntegral;

  /** Returns the header size, a multiple of 8. */
  public static int headerBytes() {
    return FrameLayout.HEADER_BYTES;
  }

  /**
   * Returns the maximum number of versions in one frame.
   *
   * @param maxPayloadBytes maximum size of a transport message, including this frame header
   */
  public static int maxVersionsPerFrame(int maxPayloadBytes) {
    return maxElements(maxPayloadBytes, Long.BYTES);
  }

  /**
   * Returns the maximum number of parameters in one frame.
   *
   * @param maxPayloadBytes maximum size of a transport message, including this frame header
   */
  public static int maxParametersPerFrame(int maxPayloadBytes) {
    return maxElements(maxPayloadBytes, Float.BYTES);
  }

  /** Returns the size of a frame of {@code count} versions, including the header. */
  public static int versionFrameBytes(int count) {
    return frameBytes(count, Long.BYTES);
  }

  /** Returns the size of a frame of {@code count} parameters, including the header. */
  public static int parameterFrameBytes(int count) {
    return frameBytes(count, Float.BYTES);
  }

  /** Returns the size of a single-value frame, including the header. */
  public static int valueFrameBytes() {
    return frameBytes(1, Long.BYTES);
  }

  /**
   * Sets the header fields of the following frames.
   *
   * @param run the run's identifier
   * @param source the sending learner, 0 or more
   * @param target the receiving learner, 0 or more
   * @param pushSequence the source's sequence number for this push, 0 or more
   * @param sourceVersion the source's own version at the start of the push, 0 or more
   * @param capacityIntegral integral term of the source's gossip-rate controller, finite; 0 if
   *     there is none
   */
  public FrameWriter push(
      long run,
      int source,
      int target,
      long pushSequence,
      long sourceVersion,
      double capacityIntegral) {
    if (source < 0 || target < 0 || pushSequence < 0 || sourceVersion < 0) {
      throw new IllegalArgumentException(
          "learners, sequence and version of a push must not be negative: source %s, target %s, sequence %s, version %s"
              .formatted(source, target, pushSequence, sourceVersion));
    }
    if (!Double.isFinite(capacityIntegral)) {
      throw new IllegalArgumentException(
          "the capacity integral must be finite, was " + capacityIntegral);
    }
    this.run = run;
    this.source = source;
    this.target = target;
    this.pushSequence = pushSequence;
    this.sourceVersion = sourceVersion;
    this.capacityIntegral = capacityIntegral;
    return this;
  }

  /**
   * Writes a frame of {@code versions[column]} to {@code versions[column + count − 1]}.
   *
   * @param kind a kind that carries versions
   * @param versions the version vector at the start of the push, indexed by column
   * @return bytes written: {@code versionFrameBytes(count)}
   */
  public int encodeVersions(
      MutableDirectBuffer buffer,
      int frameOffset,
      FrameKind kind,
      long[] versions,
      int column,
      int count) {
    requirePayload(kind, Payload.VERSIONS);
    requireSlice(column, count, versions.length, "versions");
    int bytes = versionFrameBytes(count);
    requireRoom(buffer, frameOffset, bytes);
    encodeHeader(buffer, frameOffset, kind, column, count);
    int payloadOffset = frameOffset + FrameLayout.HEADER_BYTES;
    for (int i = 0; i < count; i++) {
      buffer.putLong(payloadOffset + i * Long.BYTES, versions[column + i], ORDER);
    }
    return bytes;
  }

  /**
   * Writes a frame of {@code count} parameters of θ, starting at {@code parameterOffset}, with a
   * single memory copy.
   *
   * @param buffer must be off-heap
   * @param kind a kind that carries parameters
   * @return bytes written: {@code parameterFrameBytes(count)}
   */
  public int encodeParameters(
      MutableDirectBuffer buffer,
      int frameOffset,
      FrameKind kind,
      ParameterVector theta,
      int parameterOffset,
      int count) {
    requirePayload(kind, Payload.PARAMETERS);
    requireSlice(parameterOffset, count, theta.length(), "parameters");
    int bytes = parameterFrameBytes(count);
    requireRoom(buffer, frameOffset, bytes);
    encodeHeader(buffer, frameOffset, kind, parameterOffset, count);
    copyParameters(
        slice.wrap(theta, parameterOffset, count).address(),
        0,
        buffer,
        frameOffset + FrameLayout.HEADER_BYTES,
        count);
    return bytes;
  }

  /**
   * Writes the header of a {@link FrameKind#NODE_PARAMETERS} frame, whose payload the caller fills.
   *
   * @param payload is set to the frame's {@code words} words
   */
  public void encodeQuantizedHeader(
      MutableDirectBuffer buffer,
      int frameOffset,
      int parameterOffset,
      int words,
      ParameterView payload) {
    requireRoom(buffer, frameOffset, parameterFrameBytes(words));
    encodeHeader(buffer, frameOffset, FrameKind.NODE_PARAMETERS, parameterOffset, words);
    payload.wrap(buffer, frameOffset + FrameLayout.HEADER_BYTES, words);
  }

  /**
   * Returns the size of a frame with {@code count} of the versions or parameters of {@code frame}.
   */
  public static int partBytes(FrameView frame, int count) {
    return frame.carriesVersions() ? versionFrameBytes(count) : parameterFrameBytes(count);
  }

  /**
   * Writes a frame with the header of {@code frame}, and with {@code count} of its versions or
   * parameters from index {@code from} on. Replaces the header fields set by {@link #push}.
   *
   * @param buffer must be off-heap
   */
  public void encodePart(
      MutableDirectBuffer buffer, int frameOffset, long run, FrameView frame, int from, int count) {
    requireSlice(from, count, frame.length(), "elements");
    requireRoom(buffer, frameOffset, partBytes(frame, count));
    push(
        run,
        frame.source(),
        frame.target(),
        frame.pushSequence(),
        frame.sourceVersion(),
        frame.capacityIntegral());
    encodeHeader(buffer, frameOffset, frame.kind(), frame.offset() + from, count);
    int payloadOffset = frameOffset + FrameLayout.HEADER_BYTES;
    if (frame.carriesVersions()) {
      for (int i = 0; i < count; i++) {
        buffer.putLong(payloadOffset + i * Long.BYTES, frame.version(from + i), ORDER);
      }
    } else {
      copyParameters(frame.parameters().address(), from, buffer, payloadOffset, count);
    }
  }

  private static void copyParameters(
      long address, int from, MutableDirectBuffer buffer, int payloadOffset, int count) {
    if (buffer.byteArray() != null) {
      throw new IllegalArgumentException("parameters are written to memory outside the heap only");
    }
    UnsafeApi.copyMemory(
        address + (long) from * Float.BYTES,
        buffer.addressOffset() + payloadOffset,
        (long) count * Float.BYTES);
  }

  /**
   * Writes a single-value frame.
   *
   * @param kind a kind that carries a value
   * @return bytes written: {@code valueFrameBytes()}
   */
  public int encodeValue(MutableDirectBuffer buffer, int frameOffset, FrameKind kind, long value) {
    requirePayload(kind, Payload.VALUE);
    int bytes = valueFrameBytes();
    requireRoom(buffer, frameOffset, bytes);
    encodeHeader(buffer, frameOffset, kind, 0, 1);
    buffer.putLong(frameOffset + FrameLayout.HEADER_BYTES, value, ORDER);
    return bytes;
  }

  private void encodeHeader(
      MutableDirectBuffer buffer, int frameOffset, FrameKind kind, int offset, int length) {
    buffer.putInt(frameOffset + FrameLayout.PROTOCOL_OFFSET, FrameLayout.PROTOCOL, ORDER);
    buffer.putByte(frameOffset + FrameLayout.KIND_OFFSET, FrameLayout.codeOf(kind));
    buffer.putByte(frameOffset + FrameLayout.ENCODING_OFFSET, FrameLayout.PLAIN);
    buffer.putShort(frameOffset + FrameLayout.FLAGS_OFFSET, FrameLayout.NO_FLAGS, ORDER);
    buffer.putLong(frameOffset + FrameLayout.RUN_OFFSET, run, ORDER);
    buffer.putInt(frameOffset + FrameLayout.SOURCE_OFFSET, source, ORDER);
    buffer.putInt(frameOffset + FrameLayout.TARGET_OFFSET, target, ORDER);
    buffer.putLong(frameOffset + FrameLayout.PUSH_SEQUENCE_OFFSET, pushSequence, ORDER);
    buffer.putLong(frameOffset + FrameLayout.SOURCE_VERSION_OFFSET, sourceVersion, ORDER);
    buffer.putDouble(frameOffset + FrameLayout.CAPACITY_INTEGRAL_OFFSET, capacityIntegral, ORDER);
    buffer.putInt(frameOffset + FrameLayout.OFFSET_OFFSET, offset, ORDER);
    buffer.putInt(frameOffset + FrameLayout.LENGTH_OFFSET, length, ORDER);
  }

  private static int maxElements(int maxPayloadBytes, int elementBytes) {
    if (maxPayloadBytes < FrameLayout.HEADER_BYTES + elementBytes) {
      throw new IllegalArgumentException(
          "a frame takes at least %s bytes; the transport takes %s"
              .formatted(FrameLayout.HEADER_BYTES + elementBytes, maxPayloadBytes));
    }
    return (maxPayloadBytes - FrameLayout.HEADER_BYTES) / elementBytes;
  }

  private static int frameBytes(int count, int elementBytes) {
    return Math.addExact(FrameLayout.HEADER_BYTES, Math.multiplyExact(count, elementBytes));
  }

  private static void requirePayload(FrameKind kind, Payload payload) {
    if (kind.payload() != payload) {
      throw new IllegalArgumentException("a frame of kind " + kind + " carries no " + payload);
    }
  }

  private static void requireSlice(int offset, int count, int available, String what) {
    if (offset < 0 || count < 1 || offset > available - count) {
      throw new IllegalArgumentException(
          count + " " + what + " from " + offset + " on are not among " + available);
    }
  }

  private static void requireRoom(MutableDirectBuffer buffer, int frameOffset, int bytes) {
    // Check explicitly: the buffer's bounds checks can be disabled, and a raw copy follows.
    if (frameOffset < 0 || frameOffset > buffer.capacity() - bytes) {
      throw new IndexOutOfBoundsException(
          bytes + " bytes at " + frameOffset + " of a buffer of " + buffer.capacity());
    }
  }
}
