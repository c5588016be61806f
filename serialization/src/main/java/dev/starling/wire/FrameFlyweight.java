package dev.starling.wire;

import static dev.starling.wire.FrameLayout.ORDER;

import dev.starling.learning.message.FrameKind.Payload;
import dev.starling.learning.message.ReusedFrame;
import dev.starling.params.ParameterView;
import org.agrona.DirectBuffer;

/**
 * A zero-copy view of one frame in the transport's off-heap memory. Create it once and {@link
 * #wrap} each frame in turn; it allocates nothing after construction.
 *
 * <p>{@code wrap} reads the header once and validates it before use. The payload is not copied: it
 * is valid until the next {@code wrap} or {@link #release}, and never after the transport's
 * callback has returned. The learner, not this class, validates the values of versions and
 * parameters. Used by one thread.
 */
public final class FrameFlyweight extends ReusedFrame {
  /** Version of the frame layout, which must be the same on all nodes of a cluster. */
  public static final int LAYOUT_VERSION = FrameLayout.PROTOCOL >>> 24;

  private final ParameterView parameters = new ParameterView();

  private DirectBuffer buffer;
  private int payloadOffset;

  /**
   * Wraps the frame that occupies {@code frameBytes} bytes of {@code buffer} at {@code
   * frameOffset}. Never reads outside that range, whatever the frame contains.
   *
   * @param session id of the stream on which the frame arrived; see {@link #session()}
   * @param run the run that the frame must belong to
   * @return {@link FrameFault#NONE}, or the reason for rejection, in which case there is no frame
   *     to read
   * @throws IllegalArgumentException if {@code buffer} is on the heap
   */
  public FrameFault wrap(
      DirectBuffer buffer, int frameOffset, int frameBytes, int session, long run) {
    release();
    if (buffer.byteArray() != null) {
      throw new IllegalArgumentException("frames are read from memory outside the heap only");
    }
    if (frameBytes < FrameLayout.HEADER_BYTES
        || frameOffset < 0
        || frameOffset > buffer.capacity() - frameBytes) {
      return FrameFault.TOO_SHORT;
    }
    FrameFault fault = validateForm(buffer, frameOffset, run);
    if (fault == FrameFault.NONE) {
      readHeader(buffer, frameOffset, session);
      fault = validateHeader(frameBytes);
    }
    if (fault == FrameFault.NONE) {
      this.buffer = buffer;
      if (kind.payload() == Payload.PARAMETERS) {
        parameters.wrap(buffer, payloadOffset, length);
      }
    }
    return fault;
  }

  private static FrameFault validateForm(DirectBuffer buffer, int frameOffset, long run) {
    if (buffer.getInt(frameOffset + FrameLayout.PROTOCOL_OFFSET, ORDER) != FrameLayout.PROTOCOL) {
      return FrameFault.WRONG_PROTOCOL;
    }
    if (buffer.getLong(frameOffset + FrameLayout.RUN_OFFSET, ORDER) != run) {
      return FrameFault.FOREIGN_RUN;
    }
    if (FrameLayout.kindOf(buffer.getByte(frameOffset + FrameLayout.KIND_OFFSET)) == null) {
      return FrameFault.UNKNOWN_KIND;
    }
    if (buffer.getByte(frameOffset + FrameLayout.ENCODING_OFFSET) != FrameLayout.PLAIN) {
      return FrameFault.UNKNOWN_ENCODING;
    }
    if (buffer.getShort(frameOffset + FrameLayout.FLAGS_OFFSET, ORDER) != FrameLayout.NO_FLAGS) {
      return FrameFault.UNKNOWN_FLAG;
    }
    return FrameFault.NONE;
  }

  private void readHeader(DirectBuffer buffer, int frameOffset, int session) {
    this.session = session;
    payloadOffset = frameOffset + FrameLayout.HEADER_BYTES;
    kind = FrameLayout.kindOf(buffer.getByte(frameOffset + FrameLayout.KIND_OFFSET));
    source = buffer.getInt(frameOffset + FrameLayout.SOURCE_OFFSET, ORDER);
    target = buffer.getInt(frameOffset + FrameLayout.TARGET_OFFSET, ORDER);
    pushSequence = buffer.getLong(frameOffset + FrameLayout.PUSH_SEQUENCE_OFFSET, ORDER);
    sourceVersion = buffer.getLong(frameOffset + FrameLayout.SOURCE_VERSION_OFFSET, ORDER);
    capacityIntegral = buffer.getDouble(frameOffset + FrameLayout.CAPACITY_INTEGRAL_OFFSET, ORDER);
    offset = buffer.getInt(frameOffset + FrameLayout.OFFSET_OFFSET, ORDER);
    length = buffer.getInt(frameOffset + FrameLayout.LENGTH_OFFSET, ORDER);
  }

  private FrameFault validateHeader(int frameBytes) {
    if (source < 0 || target < 0 || pushSequence < 0 || sourceVersion < 0 || offset < 0) {
      return FrameFault.NEGATIVE_FIELD;
    }
    if (!Double.isFinite(capacityIntegral)) {
      return FrameFault.INTEGRAL_NOT_FINITE;
    }
    // Use long arithmetic: a length from the wire is untrusted and could overflow.
    long payloadBytes = (long) frameBytes - FrameLayout.HEADER_BYTES;
    if (length < 1
        || (long) length * kind.payload().elementBytes() != payloadBytes
        || (long) offset + length > Integer.MAX_VALUE) {
      return FrameFault.LENGTH_MISMATCH;
    }
    return FrameFault.NONE;
  }

  /** Releases the frame; accessing its payload afterwards throws. */
  public void release() {
    buffer = null;
  }

  @Override
  public long version(int index) {
    requireFrame(Payload.VERSIONS);
    // Check explicitly, because the buffer's bounds checks can be disabled.
    if (index < 0 || index >= length) {
      throw new IndexOutOfBoundsException("version " + index + " of " + length + " in the frame");
    }
    return buffer.getLong(payloadOffset + index * Long.BYTES, ORDER);
  }

  @Override
  public ParameterView parameters() {
    requireFrame(Payload.PARAMETERS);
    return parameters;
  }

  @Override
  public long value() {
    requireFrame(Payload.VALUE);
    return buffer.getLong(payloadOffset, ORDER);
  }

  @Override
  public String toString() {
    if (buffer == null) {
      return "no frame";
    }
    return "%s %s to %s of %s from learner %s to learner %s"
        .formatted(kind, offset, offset + length, pushSequence, source, target);
  }

  private void requireFrame(Payload wanted) {
    if (buffer == null) {
      throw new IllegalStateException("there is no frame: none was accepted, or it was released");
    }
    if (kind.payload() != wanted) {
      throw new IllegalStateException("the frame is " + kind + ": it carries no " + wanted);
    }
  }
}
