package dev.starling.learning.push;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.version.VersionVector;
import java.util.Arrays;

/**
 * The pushes that one learner is receiving, in a bounded LRU table keyed by (session, source). The
 * key suffices because a source sends one push at a time and a session delivers frames in order.
 * The table consumes version frames itself, and passes parameter frames on for mixing, each exactly
 * once and in order. A push with a missing or rejected frame is abandoned and counted as partial,
 * as is the least recently used push when a new one finds the table full. A slot keeps its sequence
 * number after the push ends, to detect duplicate frames.
 *
 * <p>Every push reads the table, which is a cache miss on a host with thousands of learners. It is
 * therefore a ring in a single array, in order of last use, where a new source overwrites the
 * oldest entry and nothing moves. A push's metadata is needed only while the push is in progress,
 * and is borrowed from the {@link PushBlocks} pool. Used by one thread.
 */
public final class IncomingPushes {
  /** Marks an empty slot; no source id is negative. */
  private static final long UNUSED = -1;

  private final VersionVector known;
  private final int parameters;
  private final FrameValidator validator;
  private final LearnerCounters counters;

  private final int slots;

  /** The (session, source) key of every slot, followed by the sequence number of every slot. */
  private final long[] table;

  /** Unfinished pushes by slot; null for the front slot and for slots whose push has ended. */
  private final IncomingPush[] interrupted;

  private final PushBlocks blocks;
  private int interruptedCount;

  /** The most recently used slot; the next one in the ring is the least recently used. */
  private int front;

  /** The push of the front slot; null when it has ended. */
  private IncomingPush current;

  public IncomingPushes(
      int slotCount,
      PushBlocks blocks,
      VersionVector known,
      int parameters,
      LearnerCounters counters) {
    this.blocks = blocks;
    this.known = known;
    this.parameters = parameters;
    this.validator = new FrameValidator(known, parameters);
    this.counters = counters;
    slots = slotCount;
    table = new long[2 * slots];
    Arrays.fill(table, UNUSED);
    interrupted = new IncomingPush[slots];
  }

  /**
   * Finds the push that {@code frame} continues, and consumes the frame's versions, if any. Counts
   * rejected frames.
   *
   * @return the push, valid until it ends, or null if the frame is rejected
   */
  public IncomingPush accept(FrameView frame) {
    if (!isOfPush(frame) || !validator.isWellFormed(frame)) {
      counters.increment(LearnerCounter.FRAMES_MALFORMED);
      return null;
    }
    IncomingPush push = pushOf(frame);
    if (push == null || !push.expects(frame)) {
      counters.increment(LearnerCounter.FRAMES_OUT_OF_ORDER);
      abandon();
      return null;
    }
    if (frame.kind() == FrameKind.PUSH_VERSIONS) {
      if (validator.claimsFutureVersion(frame)) {
        counters.increment(LearnerCounter.FRAMES_IMPOSSIBLE);
        abandon();
        return null;
      }
      if (validator.isSuperseded(frame)) {
        counters.increment(LearnerCounter.FRAMES_OUTLIVED);
        abandon();
        return null;
      }
      push.metadata().take(frame);
    }
    return push;
  }

  /** Releases the last accepted push, which has been mixed completely. */
  public void finish() {
    blocks.giveBack(current);
    current = null;
  }

  /**
   * Abandons the push of the last frame, unless it has ended. Slices already mixed stay in θ, and
   * the push counts as partial.
   */
  public void abandon() {
    if (current != null) {
      finish();
      counters.increment(LearnerCounter.PUSHES_PARTIAL);
    }
  }

  public void abandonAll() {
    abandon();
    for (int slot = 0; slot < slots; slot++) {
      current = takeInterrupted(slot);
      abandon();
    }
  }

  /** Prefetches the start of the table; see {@code LearnerPrefetcher}. */
  long prefetch() {
    return (long) parameters + table.length;
  }

  /** Prefetches the rest of the table that a push from a new source reads. */
  long prefetchTable() {
    return table[slots / 2] + table[slots - 1] + table[slots + after(front)];
  }

  /** Moves the push of {@code frame} to the front and returns it; null if it has ended. */
  private IncomingPush pushOf(FrameView frame) {
    long key = (long) frame.session() << Integer.SIZE | frame.source();
    boolean isKnown = table[front] == key || turnTo(key);
    if (!isKnown || table[slots + front] != frame.pushSequence()) {
      abandon();
      table[slots + front] = frame.pushSequence();
      current = blocks.take();
      current.begin(frame, known, parameters);
    }
    return current;
  }

  /** Moves the slot of {@code key} to the front; returns whether the key already had a slot. */
  private boolean turnTo(long key) {
    putInterrupted(front, current);
    int slot = find(key);
    if (slot >= 0) {
      moveToFront(slot);
    } else {
      front = after(front);
      current = takeInterrupted(front);
      if (current != null) {
        counters.increment(LearnerCounter.SLOTS_EVICTED);
      }
    }
    table[front] = key;
    return slot >= 0;
  }

  private int find(long key) {
    for (int slot = 0; slot < slots; slot++) {
      if (table[slot] == key) {
        return slot;
      }
    }
    return -1;
  }

  private void moveToFront(int from) {
    long sequence = table[slots + from];
    current = takeInterrupted(from);
    for (int slot = from; slot != front; slot = after(slot)) {
      int next = after(slot);
      table[slot] = table[next];
      table[slots + slot] = table[slots + next];
      putInterrupted(slot, takeInterrupted(next));
    }
    table[slots + front] = sequence;
  }

  private int after(int slot) {
    return slot + 1 == slots ? 0 : slot + 1;
  }

  private void putInterrupted(int slot, IncomingPush push) {
    if (push != null) {
      interrupted[slot] = push;
      interruptedCount++;
    }
  }

  private IncomingPush takeInterrupted(int slot) {
    IncomingPush push = interruptedCount == 0 ? null : interrupted[slot];
    if (push != null) {
      interrupted[slot] = null;
      interruptedCount--;
    }
    return push;
  }

  private static boolean isOfPush(FrameView frame) {
    return frame.kind() == FrameKind.PUSH_VERSIONS || frame.kind() == FrameKind.PUSH_PARAMETERS;
  }
}
