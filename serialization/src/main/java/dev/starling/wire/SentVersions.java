package dev.starling.wire;

import static dev.starling.wire.FrameLayout.ORDER;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameKind.Payload;
import dev.starling.version.Version;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The versions in a frame that has been copied to memory of our own, where they can still be struck
 * out. The frame need not have been checked. Stateless.
 */
public final class SentVersions {
  private SentVersions() {}

  /** Tells which versions can be true. */
  public interface Judge {
    /**
     * @param column of the version in a {@link dev.starling.version.VersionVector}; may lie outside
     */
    boolean allows(int column, long version);
  }

  /** The version that the source says it has itself; of a frame with a whole header. */
  public static long ofSource(DirectBuffer frame) {
    return frame.getLong(FrameLayout.SOURCE_VERSION_OFFSET, ORDER);
  }

  /** The learner that sent it; of a frame with a whole header. */
  public static int source(DirectBuffer frame) {
    return frame.getInt(FrameLayout.SOURCE_OFFSET, ORDER);
  }

  /** Whether there is a header to read. */
  public static boolean hasHeader(int frameBytes) {
    return frameBytes >= FrameLayout.HEADER_BYTES;
  }

  /**
   * Puts {@link Version#NONE} in the place of what {@code judge} does not allow, as if the source
   * had never heard of that learner.
   *
   * @param frameBytes of the frame, which begins at 0 and has a whole header
   * @return how many were struck out
   */
  public static int strike(MutableDirectBuffer frame, int frameBytes, Judge judge) {
    FrameKind kind = FrameLayout.kindOf(frame.getByte(FrameLayout.KIND_OFFSET));
    if (kind == null || kind.payload() != Payload.VERSIONS) {
      return 0;
    }
    int column = frame.getInt(FrameLayout.OFFSET_OFFSET, ORDER);
    int struck = 0;
    for (int at = FrameLayout.HEADER_BYTES; at <= frameBytes - Long.BYTES; at += Long.BYTES) {
      if (!judge.allows(column, frame.getLong(at, ORDER))) {
        frame.putLong(at, Version.NONE, ORDER);
        struck++;
      }
      column++;
    }
    return struck;
  }
}
