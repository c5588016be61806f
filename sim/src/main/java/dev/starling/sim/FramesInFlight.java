package dev.starling.sim;

import java.util.Arrays;

/**
 * A priority queue of frames by arrival time, first in first out among equal times. A binary heap
 * over growing arrays, which allocates nothing else. Used by one thread.
 */
final class FramesInFlight {
  private static final int FIRST_CAPACITY = 64;

  private long[] timeNs = new long[FIRST_CAPACITY];
  private long[] order = new long[FIRST_CAPACITY];
  private MessageInFlight[] flight = new MessageInFlight[FIRST_CAPACITY];

  /** Frame ranges: the start in the upper 32 bits, the exclusive end in the lower. */
  private long[] frames = new long[FIRST_CAPACITY];

  private int size;
  private long added;

  /** Returns the next arrival time; {@link Long#MAX_VALUE} if the queue is empty. */
  long nextNs() {
    return size == 0 ? Long.MAX_VALUE : timeNs[0];
  }

  MessageInFlight nextFlight() {
    return flight[0];
  }

  int nextFromFrame() {
    return (int) (frames[0] >>> Integer.SIZE);
  }

  int nextToFrame() {
    return (int) frames[0];
  }

  /** Schedules frames {@code from} to {@code to} − 1 of {@code copy} to arrive at {@code atNs}. */
  void add(long atNs, MessageInFlight copy, int from, int to) {
    if (size == timeNs.length) {
      grow();
    }
    int hole = size++;
    long number = added++;
    while (hole > 0) {
      int parent = (hole - 1) >>> 1;
      if (timeNs[parent] <= atNs) {
        break;
      }
      move(parent, hole);
      hole = parent;
    }
    put(hole, atNs, number, copy, (long) from << Integer.SIZE | to);
  }

  void removeNext() {
    size--;
    long atNs = timeNs[size];
    long number = order[size];
    MessageInFlight copy = flight[size];
    long cut = frames[size];
    flight[size] = null;
    if (size == 0) {
      return;
    }
    int hole = 0;
    while (true) {
      int child = 2 * hole + 1;
      if (child >= size) {
        break;
      }
      if (child + 1 < size && isBefore(timeNs[child + 1], order[child + 1], child)) {
        child++;
      }
      if (isBefore(atNs, number, child)) {
        break;
      }
      move(child, hole);
      hole = child;
    }
    put(hole, atNs, number, copy, cut);
  }

  private boolean isBefore(long atNs, long number, int other) {
    return atNs < timeNs[other] || (atNs == timeNs[other] && number < order[other]);
  }

  private void move(int from, int to) {
    put(to, timeNs[from], order[from], flight[from], frames[from]);
  }

  private void put(int at, long atNs, long number, MessageInFlight copy, long cut) {
    timeNs[at] = atNs;
    order[at] = number;
    flight[at] = copy;
    frames[at] = cut;
  }

  private void grow() {
    int capacity = 2 * size;
    timeNs = Arrays.copyOf(timeNs, capacity);
    order = Arrays.copyOf(order, capacity);
    flight = Arrays.copyOf(flight, capacity);
    frames = Arrays.copyOf(frames, capacity);
  }
}
