package dev.starling.sim.group;

import java.util.PriorityQueue;

/**
 * Virtual time: actions run by their time, and those of one instant in the order of their posting.
 */
final class EventQueue {
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long nowNs;
  private long posted;

  private record Event(long timeNs, long order, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return timeNs == other.timeNs
          ? Long.compare(order, other.order)
          : Long.compare(timeNs, other.timeNs);
    }
  }

  long nowNs() {
    return nowNs;
  }

  void after(long delayNs, Runnable action) {
    events.add(new Event(nowNs + delayNs, posted++, action));
  }

  /** Runs the next action, unless there is none by {@code endNs}. */
  boolean runNext(long endNs) {
    if (events.isEmpty() || events.element().timeNs() > endNs) {
      return false;
    }
    Event next = events.remove();
    nowNs = next.timeNs();
    next.action().run();
    return true;
  }
}
