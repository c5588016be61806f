package dev.starling.learning.exchange;

import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.version.VersionVector;

/**
 * A request or reply that is arriving. Accepts each frame once and in order; after a gap, the rest
 * of the message is ignored. Used by one thread.
 */
final class IncomingSlices extends SlicedMessage {
  /** A sequence number up to this far below the latest is that of a duplicate. */
  static final long DUPLICATE_RANGE = 1 << 16;

  final SourceMetadata metadata = new SourceMetadata();
  long heardNs;
  private boolean hasBegun;

  IncomingSlices(int parameters) {
    super(parameters);
  }

  /** Returns whether {@code frame} is the first of a message that has not been seen. */
  boolean isNew(FrameView frame) {
    long age = sequence - frame.pushSequence();
    return frame.carriesVersions()
        && frame.offset() == 0
        && !(isFrom(frame.source()) && age >= 0 && age < DUPLICATE_RANGE);
  }

  boolean isFrom(int source) {
    return hasBegun && peer == source;
  }

  void begin(FrameView first, VersionVector known) {
    begin(first.source(), first.pushSequence(), 0);
    metadata.begin(first, known);
    hasBegun = true;
  }

  /** Takes the frame's versions if they are the next ones, and returns whether they were. */
  boolean takeVersions(FrameView frame) {
    boolean isNext = isOfThis(frame) && metadata.expects(frame);
    if (isNext) {
      metadata.take(frame);
    }
    return isNext;
  }

  /** Returns whether {@code frame} has the next {@code count} values; the first sets the start. */
  boolean expects(FrameView frame, int count) {
    if (!isOfThis(frame) || !metadata.isComplete()) {
      return false;
    }
    if (done == 0) {
      start = frame.offset();
    }
    return frame.offset() == nextOffset() && count <= parameters - done;
  }

  private boolean isOfThis(FrameView frame) {
    return isFrom(frame.source()) && frame.pushSequence() == sequence;
  }
}
