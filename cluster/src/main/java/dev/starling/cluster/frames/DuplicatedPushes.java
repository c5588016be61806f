package dev.starling.cluster.frames;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.params.SliceQuantizer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Buffers the injected duplicate of a push until the original has fully arrived, because a
 * duplicate frame between two original frames would abort the push. The duplicate of an abandoned
 * push is discarded when its source begins the next push. Used by the lane's thread.
 */
final class DuplicatedPushes {
  private final DelayedFrames held;
  private final Long2ObjectHashMap<Copy> bySource = new Long2ObjectHashMap<>();

  /**
   * @param held the delay queue that stores the copies
   */
  DuplicatedPushes(DelayedFrames held) {
    this.held = held;
  }

  /** Returns whether frames of this kind belong to a push, within a machine or between two. */
  static boolean handles(FrameKind kind) {
    return kind == FrameKind.PUSH_VERSIONS
        || kind == FrameKind.PUSH_PARAMETERS
        || RemotePushes.handles(kind);
  }

  /**
   * Copies one frame of a push from {@code offset} of {@code buffer}. After the last frame, all
   * copies are scheduled for {@code dueNs}. If one frame does not fit, the whole duplicate is
   * discarded.
   *
   * @param parameters the model's number of parameters
   * @return the number of duplicate frames that this call discarded
   */
  int keep(
      FrameView frame, int parameters, DirectBuffer buffer, int offset, int length, long dueNs) {
    Copy copy = copyOf(frame);
    DelayedFrames.Held next =
        copy.refused ? null : held.copy(buffer, offset, length, frame.session());
    if (next == null) {
      int lost = copy.frames.size() + 1;
      forget(copy);
      copy.refused = true;
      return lost;
    }
    copy.frames.add(next);
    if (isLast(frame, parameters)) {
      copy.frames.forEach(each -> held.deliverAt(each, dueNs));
      copy.frames.clear();
    }
    return 0;
  }

  /** Forgets all partial duplicates, after the delay queue has been cleared. */
  void clear() {
    bySource.clear();
  }

  private static boolean isLast(FrameView frame, int parameters) {
    // The length of a quantized frame counts words, not parameters.
    return frame.kind() == FrameKind.NODE_PARAMETERS
        ? frame.offset() + SliceQuantizer.count(frame.parameters()) == parameters
        : frame.kind() == FrameKind.PUSH_PARAMETERS
            && frame.offset() + frame.length() == parameters;
  }

  /** A source has one push in flight at a time, and a session keeps its frames in order. */
  private Copy copyOf(FrameView frame) {
    long key = (long) frame.session() << Integer.SIZE | frame.source();
    Copy copy = bySource.get(key);
    if (copy == null) {
      copy = new Copy();
      bySource.put(key, copy);
    } else if (copy.sequence != frame.pushSequence()) {
      forget(copy);
      copy.refused = false;
    }
    copy.sequence = frame.pushSequence();
    return copy;
  }

  private void forget(Copy copy) {
    copy.frames.forEach(held::giveBack);
    copy.frames.clear();
  }

  /** The frames copied so far of a source's latest push. */
  private static final class Copy {
    private final List<DelayedFrames.Held> frames = new ArrayList<>();
    private long sequence;
    private boolean refused;
  }
}
