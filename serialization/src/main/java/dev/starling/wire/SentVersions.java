package dev.starling.wire;

import static dev.starling.wire.FrameLayout.ORDER;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameKind.Payload;
import dev.starling.version.Version;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Reads and filters the versions in a private, mutable copy of a frame. The frame need not have
 * been validated. Stateless.
 */
public final class SentVersions {
  private SentVersions() {}

  /** Decides which versions are plausible. */
  public interface Validator {
    /**
     * @param column the version's column in a {@link dev.starling.version.VersionVector}; may be
     *     out of range
     */
    boolean allows(int column, long version);
  }

  /**
   * Returns the version that the source claims for itself. The frame must have a complete header.
   */
  public static long ofSource(DirectBuffer frame) {
    return frame.getLong(FrameLayout.SOURCE_VERSION_OFFSET, ORDER);
  }

  /** Returns the sending learner. The frame must have a complete header. */
  public static int source(DirectBuffer frame) {
    return frame.getInt(FrameLayout.SOURCE_OFFSET, ORDER);
  }

  /** Returns whether a frame of this size has a complete header. */
  public static boolean hasHeader(int frameBytes) {
    return frameBytes >= FrameLayout.HEADER_BYTES;
  }

  /**
   * Replaces each version that {@code validator} rejects with {@link Version#NONE}, as if the
   * source had never heard of that learner.
   *
   * @param frameBytes size of the frame, which starts at index 0 and has a complete header
   * @return the number of versions replaced
   */
  public static int strike(MutableDirectBuffer frame, int frameBytes, Validator validator) {
    FrameKind kind = FrameLayout.kindOf(frame.getByte(FrameLayout.KIND_OFFSET));
    if (kind == null || kind.payload() != Payload.VERSIONS) {
      return 0;
    }
    int column = frame.getInt(FrameLayout.OFFSET_OFFSET, ORDER);
    int cleared = 0;
    for (int at = FrameLayout.HEADER_BYTES; at <= frameBytes - Long.BYTES; at += Long.BYTES) {
      if (!validator.allows(column, frame.getLong(at, ORDER))) {
        frame.putLong(at, Version.NONE, ORDER);
        cleared++;
      }
      column++;
    }
    return cleared;
  }
}
