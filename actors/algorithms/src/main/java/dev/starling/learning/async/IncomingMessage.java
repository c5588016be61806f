package dev.starling.learning.async;

import dev.starling.algorithm.async.Contents;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.version.VersionVector;
import org.agrona.collections.IntHashSet;

/**
 * Reassembles one incoming message from its frames: a scalar, versions, and all or part of a
 * vector. Vector frames may arrive in any order, and any frame may be duplicated. Instances are
 * reused; used by one thread.
 */
final class IncomingMessage implements AutoCloseable {
  private final Contents contents;
  private SourceMetadata metadata = new SourceMetadata();
  private final IntHashSet offsets = new IntHashSet();
  private boolean isOpen;
  private int source;
  private long sequence;
  private long usedAt;
  private boolean hasNumber;
  private long received;

  IncomingMessage(int parameters, boolean hasArrays) {
    contents = new Contents(hasArrays ? 0 : parameters, hasArrays);
  }

  /** Starts a message from any of its frames; {@code known} is the receiver's version vector. */
  void open(FrameView frame, int kind, int from, int to, VersionVector known) {
    isOpen = true;
    contents.begin(kind, from, to);
    received = 0;
    source = frame.source();
    sequence = frame.pushSequence();
    hasNumber = false;
    offsets.clear();
    metadata.begin(frame, known);
  }

  void release() {
    isOpen = false;
  }

  boolean isOpen() {
    return isOpen;
  }

  boolean isOf(FrameView frame) {
    return isOpen && source == frame.source() && sequence == frame.pushSequence();
  }

  int source() {
    return source;
  }

  long sequence() {
    return sequence;
  }

  /** Returns the logical time of the last frame, counted in frames received. */
  long usedAt() {
    return usedAt;
  }

  void touch(long now) {
    usedAt = now;
  }

  SourceMetadata metadata() {
    return metadata;
  }

  /** Returns the metadata and transfers its ownership to the caller. */
  SourceMetadata handOverMetadata() {
    SourceMetadata given = metadata;
    metadata = new SourceMetadata();
    return given;
  }

  Contents contents() {
    return contents;
  }

  boolean takeNumber(FrameView frame) {
    contents.setNumber(Double.longBitsToDouble(frame.value()));
    hasNumber = true;
    return true;
  }

  /** Adds a version frame, and returns whether it was the next one expected. */
  boolean takeVersions(FrameView frame) {
    if (!metadata.expects(frame)) {
      return false;
    }
    metadata.take(frame);
    return true;
  }

  /** Adds a parameter frame, and returns whether it was new and within the message's range. */
  boolean takeParameters(FrameView frame) {
    boolean isWithin =
        frame.offset() >= contents.from() && frame.offset() + frame.length() <= contents.to();
    if (!isWithin || !offsets.add(frame.offset())) {
      return false;
    }
    contents.payload(frame.offset() + frame.length()).copyFrom(frame.offset(), frame.parameters());
    received += frame.length();
    return true;
  }

  boolean isWhole() {
    return hasNumber && received == contents.length() && metadata.isComplete();
  }

  @Override
  public void close() {
    isOpen = false;
    contents.close();
  }
}
