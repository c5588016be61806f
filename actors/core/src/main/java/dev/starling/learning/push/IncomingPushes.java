package dev.starling.learning.push;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.version.VersionVector;
import java.util.Arrays;

/**
 * The pushes under way to one learner: a bounded table by (session, source), since a source has one
 * push under way at a time and a session keeps its frames in order. It takes the versions of a push
 * itself and lets its parameter frames through to be mixed, each exactly once and in order. A push
 * of which a frame is missing or refused is given up and counts as partial, as does the one that
 * was quiet for longest when the table is full and another push begins. A slot keeps the number of
 * its push after the push has ended, so that frames that come twice are known.
 *
 * <p>The table is read for each push, and a host of thousands of learners finds it in far memory
 * each time: so it is a ring in one array, in the order of last use, where a new source takes the
 * place of the quietest and nothing moves. What a push says is needed only while it is under way,
 * and lies in one of the {@link PushBlocks}. Used by one thread.
 */
final class IncomingPushes {
  /** No source is negative. */
  private static final long UNUSED = -1;

  private final VersionVector known;
  private final int parameters;
  private final FrameValidator judge;
  private final LearnerCounters counters;

  private final int slots;

  /** Session and source of each slot, and behind all of those the number of each one's push. */
  private final long[] table;

  /** Null in slots whose push has ended, and in the front one. */
  private final IncomingPush[] interrupted;

  private final PushBlocks blocks;
  private int interruptedCount;

  /** The slot used last; the one after it was quiet for longest. */
  private int front;

  /** The push of the front slot; null when it has ended. */
  private IncomingPush current;

  IncomingPushes(
      int slotCount,
      PushBlocks blocks,
      VersionVector known,
      int parameters,
      LearnerCounters counters) {
    this.blocks = blocks;
    this.known = known;
    this.parameters = parameters;
    this.judge = new FrameValidator(known, parameters);
    this.counters = counters;
    slots = slotCount;
    table = new long[2 * slots];
    Arrays.fill(table, UNUSED);
    interrupted = new IncomingPush[slots];
  }

  /**
   * The push that {@code frame} carries on, its versions taken. A refused frame is counted.
   *
   * @return the push, valid until it ends, or null when the frame is refused
   */
  IncomingPush accept(FrameView frame) {
    if (!isOfPush(frame) || !judge.isWellFormed(frame)) {
      counters.framesMalformed++;
      return null;
    }
    IncomingPush push = pushOf(frame);
    if (push == null || !push.expects(frame)) {
      counters.framesOutOfOrder++;
      abandon();
      return null;
    }
    if (frame.kind() == FrameKind.PUSH_VERSIONS) {
      if (judge.claimsOurFuture(frame)) {
        counters.framesImpossible++;
        abandon();
        return null;
      }
      if (judge.isOutlived(frame)) {
        counters.framesOutlived++;
        abandon();
        return null;
      }
      push.news().take(frame);
    }
    return push;
  }

  /** The push that was accepted last is mixed whole. */
  void finish() {
    blocks.giveBack(current);
    current = null;
  }

  /**
   * Gives up the push that a frame came for last, unless it has ended; what was mixed of it stays,
   * and it counts as partial.
   */
  void abandon() {
    if (current != null) {
      finish();
      counters.pushesPartial++;
    }
  }

  /** Gives up all that is under way. */
  void abandonAll() {
    abandon();
    for (int slot = 0; slot < slots; slot++) {
      current = takeInterrupted(slot);
      abandon();
    }
  }

  /** For {@code LearnerPrefetcher}: where the table begins. */
  long prefetch() {
    return (long) parameters + table.length;
  }

  /** The rest of it, as far as a new source reads it. */
  long prefetchTable() {
    return table[slots / 2] + table[slots - 1] + table[slots + after(front)];
  }

  /** The push of {@code frame}, in front from now on; null when it has ended. */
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

  /** Brings the slot of {@code key} to the front; returns whether it had one. */
  private boolean turnTo(long key) {
    putInterrupted(front, current);
    int slot = find(key);
    if (slot >= 0) {
      moveToFront(slot);
    } else {
      front = after(front);
      current = takeInterrupted(front);
      if (current != null) {
        counters.slotsEvicted++;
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
