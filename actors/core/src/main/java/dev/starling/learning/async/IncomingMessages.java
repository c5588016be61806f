package dev.starling.learning.async;

import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.version.Version;
import org.agrona.collections.Long2LongHashMap;

/**
 * The messages under way to a learner that takes them whole, in a bounded table. Of one source and
 * kind an older message is refused once a newer is whole. When all slots are taken, the message
 * that was quiet for longest is given up, with what is still to come of it: or many that come at
 * once would take the slots from each other until none was whole. Used by one thread.
 */
final class IncomingMessages implements AutoCloseable {
  private static final long NONE = -1;

  private final AsyncAlgorithm algorithm;
  private final MixedModel model;
  private final IncomingMessage[] slots;

  /** By source and kind: the newest message that was whole or was given up for another. */
  private final Long2LongHashMap newest = new Long2LongHashMap(NONE);

  /** By source: the highest incarnation of which a message was whole. */
  private final Long2LongHashMap lives = new Long2LongHashMap(NONE);

  private long frames;

  IncomingMessages(int slotCount, AsyncAlgorithm algorithm, MixedModel model) {
    this.algorithm = algorithm;
    this.model = model;
    slots = new IncomingMessage[slotCount];
  }

  /**
   * The message that {@code frame} is part of.
   *
   * @return null where it is older than one that was whole or given up, or that one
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

  /** {@code whole} is made use of, and what its source sent before is worth nothing now. */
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
    for (IncomingMessage slot : slots) {
      if (slot != null) {
        slot.close();
      }
    }
  }

  /** One that is not in use, or that was quiet for longest. */
  private IncomingMessage free() {
    IncomingMessage quietest = null;
    for (int at = 0; at < slots.length; at++) {
      if (slots[at] == null) {
        slots[at] = new IncomingMessage(model.parameters());
      }
      if (!slots[at].isOpen()) {
        return slots[at];
      }
      if (quietest == null || slots[at].usedAt() < quietest.usedAt()) {
        quietest = slots[at];
      }
    }
    model.counters().slotsEvicted++;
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
      model.counters().pushesPartial++;
      slot.release();
    }
  }
}
