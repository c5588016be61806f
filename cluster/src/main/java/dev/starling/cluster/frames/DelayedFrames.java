package dev.starling.cluster.frames;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A delay queue of frame copies for fault injection in tests and experiments, stored off-heap
 * within {@value #MAX_BYTES} bytes. Frames with the same due time are delivered in insertion order.
 * Used by the lane's thread.
 */
final class DelayedFrames {
  /** Limit on the total capacity of all buffers; each capacity is a power of two. */
  static final int MAX_BYTES = 64 << 20;

  /**
   * Minimum buffer size, so that the overhead of many small copies stays near their counted bytes.
   */
  static final int LEAST_ROOM_BYTES = 512;

  private final Queue<Held> waiting =
      new PriorityQueue<>(
          Comparator.comparingLong((Held held) -> held.dueNs)
              .thenComparingLong(held -> held.order));

  /** Free lists indexed by log2 of the capacity. */
  private final List<Deque<Held>> free =
      Stream.generate(() -> (Deque<Held>) new ArrayDeque<Held>()).limit(Integer.SIZE).toList();

  private long madeBytes;
  private long orders;

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /**
   * Copies a frame for delivery at {@code dueNs}.
   *
   * @return false if the memory limit is reached
   */
  boolean hold(DirectBuffer buffer, int offset, int length, int session, long dueNs) {
    Held held = copy(buffer, offset, length, session);
    if (held == null) {
      return false;
    }
    deliverAt(held, dueNs);
    return true;
  }

  /**
   * Copies a frame, or returns null at the memory limit. The caller must pass the copy to {@link
   * #deliverAt} or {@link #giveBack}.
   */
  Held copy(DirectBuffer buffer, int offset, int length, int session) {
    int room = BitUtil.findNextPositivePowerOfTwo(Math.max(LEAST_ROOM_BYTES, length));
    Held held = freeOf(room).poll();
    if (held == null) {
      if (!makeRoom(room)) {
        return null;
      }
      madeBytes += room;
      held = new Held(room);
    }
    held.bytes.putBytes(0, buffer, offset, length);
    held.length = length;
    held.session = session;
    return held;
  }

  void deliverAt(Held held, long dueNs) {
    held.dueNs = dueNs;
    held.order = orders++;
    waiting.add(held);
  }

  /** Removes and returns a due frame, or null. The caller must pass it to {@link #giveBack}. */
  Held pollDue(long nowNs) {
    Held next = waiting.peek();
    return next == null || next.dueNs > nowNs ? null : waiting.poll();
  }

  void giveBack(Held held) {
    freeOf(held.bytes.capacity()).add(held);
  }

  /** Discards all copies and their buffers. */
  void clear() {
    waiting.clear();
    free.forEach(Deque::clear);
    madeBytes = 0;
  }

  /** Returns the allocated bytes, both queued and on the free lists. */
  long bytes() {
    return madeBytes;
  }

  /** Drops free buffers until a new one fits, because a link's frames change their size. */
  private boolean makeRoom(int room) {
    for (Deque<Held> ofOneSize : free) {
      while (madeBytes + room > MAX_BYTES && !ofOneSize.isEmpty()) {
        madeBytes -= ofOneSize.remove().bytes.capacity();
      }
    }
    return madeBytes + room <= MAX_BYTES;
  }

  private Deque<Held> freeOf(int room) {
    return free.get(Integer.numberOfTrailingZeros(room));
  }

  /** A copy of one frame. */
  static final class Held {
    private final UnsafeBuffer bytes;
    private int length;
    private int session;
    private long dueNs;
    private long order;

    private Held(int room) {
      bytes = new UnsafeBuffer(BufferUtil.allocateDirectAligned(room, Long.BYTES), 0, room);
    }

    DirectBuffer bytes() {
      return bytes;
    }

    int length() {
      return length;
    }

    int session() {
      return session;
    }
  }
}
