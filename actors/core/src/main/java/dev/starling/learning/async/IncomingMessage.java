package dev.starling.learning.async;

import dev.starling.algorithm.async.Contents;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.version.VersionVector;
import org.agrona.collections.IntHashSet;

/**
 * One message on its way in: a number, versions, and a vector or a part of one, put together from
 * frames. Those of the vector may come in any order, and all may come twice. Used for message after
 * message; used by one thread.
 */
final class IncomingMessage implements AutoCloseable {
  private final Contents contents;
  private SourceMetadata news = new SourceMetadata();
  private final IntHashSet offsets = new IntHashSet();
  private boolean isOpen;
  private int source;
  private long sequence;
  private long usedAt;
  private boolean hasNumber;
  private int missing;

  IncomingMessage(int parameters) {
    contents = new Contents(parameters);
  }

  /** Begins with any of its frames, which arrives at a learner that knows {@code known}. */
  void open(FrameView frame, int kind, int from, int to, VersionVector known) {
    isOpen = true;
    contents.begin(kind, from, to);
    missing = to - from;
    source = frame.source();
    sequence = frame.pushSequence();
    hasNumber = false;
    offsets.clear();
    news.begin(frame, known);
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

  /** When a frame of it came last, counted in frames. */
  long usedAt() {
    return usedAt;
  }

  void touch(long now) {
    usedAt = now;
  }

  SourceMetadata news() {
    return news;
  }

  /** The news, which are the caller's from now on. */
  SourceMetadata handOverMetadata() {
    SourceMetadata given = news;
    news = new SourceMetadata();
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

  /**
   * @return whether the frame was the next one
   */
  boolean takeVersions(FrameView frame) {
    if (!news.expects(frame)) {
      return false;
    }
    news.take(frame);
    return true;
  }

  /**
   * @return whether they are new, and of this message
   */
  boolean takeParameters(FrameView frame) {
    boolean isWithin =
        frame.offset() >= contents.from() && frame.offset() + frame.length() <= contents.to();
    if (!isWithin || !offsets.add(frame.offset())) {
      return false;
    }
    contents.vector().copyFrom(frame.offset(), frame.parameters());
    missing -= frame.length();
    return true;
  }

  boolean isWhole() {
    return hasNumber && missing == 0 && news.isComplete();
  }

  @Override
  public void close() {
    isOpen = false;
    contents.close();
  }
}
