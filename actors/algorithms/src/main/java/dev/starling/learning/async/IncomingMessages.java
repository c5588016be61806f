package dev.starling.learning.async;

import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.version.Version;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2LongHashMap;

/**
 * A bounded reassembly table for a learner's incoming messages. Per source and kind, older messages
 * are rejected once a newer one is complete. When the table is full, the least recently used
 * message is evicted and its remaining frames are rejected; otherwise many concurrent messages
 * would evict each other until none completed. Used by one thread.
 */
final class IncomingMessages implements AutoCloseable {
  private static final long NONE = -1;

  private final AsyncAlgorithm algorithm;
  private final MixedModel model;
  private final IncomingMessage[] slots;

  /** Sequence number of the newest completed or evicted message, by source and kind. */
  private final Long2LongHashMap newest = new Long2LongHashMap(NONE);

  /** The highest incarnation with a completed message, by source. */
  private final Long2LongHashMap lives = new Long2LongHashMap(NONE);

  private long frames;

  IncomingMessages(int slotCount, AsyncAlgorithm algorithm, MixedModel model) {
    this.algorithm = algorithm;
    this.model = model;
    slots = new IncomingMessage[slotCount];
  }

  /**
   * Returns the message that {@code frame} belongs to.
   *
   * @return null if that message, or a newer one, has already been completed or evicted
   */
  IncomingMessage of(FrameView frame) {
    long sequence = frame.pushSequence();
    if (sequence <= newest.get(keyOf(frame.source(), sequence))
        || Version.incarnation(sequence) < lives.get(frame.source())) {
      return null;
    }
    frames++;
    for (IncomingMessage slot : slots) {
      if (slot != null && slot.isOf(frame)) {
        slot.touch(frames);
        return slot;
      }
    }
    IncomingMessage slot = free();
    int kind = kindOf(sequence);
    slot.open(frame, kind, algorithm.firstOf(kind), algorithm.endOf(kind), model.versions());
    slot.touch(frames);
    return slot;
  }

  /** Releases a consumed message, and abandons older ones of the same source and kind. */
  void finish(IncomingMessage whole) {
    long key = keyOf(whole.source(), whole.sequence());
    newest.put(key, whole.sequence());
    lives.put(whole.source(), Version.incarnation(whole.sequence()));
    whole.release();
    for (IncomingMessage slot : slots) {
      if (slot != null
          && keyOf(slot.source(), slot.sequence()) == key
          && slot.sequence() < whole.sequence()) {
        abandon(slot);
      }
    }
  }

  void abandonAll() {
    for (IncomingMessage slot : slots) {
      if (slot != null) {
        abandon(slot);
      }
    }
  }

  @Override
  public void close() {
    CloseHelper.closeAll(slots);
  }

  /** Returns a free slot, evicting the least recently used message if necessary. */
  private IncomingMessage free() {
    IncomingMessage quietest = null;
    for (int at = 0; at < slots.length; at++) {
      if (slots[at] == null) {
        slots[at] = new IncomingMessage(model.parameters(), algorithm.sendsArrays());
      }
      if (!slots[at].isOpen()) {
        return slots[at];
      }
      if (quietest == null || slots[at].usedAt() < quietest.usedAt()) {
        quietest = slots[at];
      }
    }
    model.counters().increment(LearnerCounter.SLOTS_EVICTED);
    long key = keyOf(quietest.source(), quietest.sequence());
    newest.put(key, Math.max(newest.get(key), quietest.sequence()));
    abandon(quietest);
    return quietest;
  }

  private int kindOf(long sequence) {
    return (int) (Version.count(sequence) % algorithm.kinds());
  }

  private long keyOf(int source, long sequence) {
    return (long) source * algorithm.kinds() + kindOf(sequence);
  }

  private void abandon(IncomingMessage slot) {
    if (slot.isOpen()) {
      model.counters().increment(LearnerCounter.PUSHES_PARTIAL);
      slot.release();
    }
  }
}
