package dev.starling.sim;

import java.util.PriorityQueue;

/**
 * Virtual time: events run by their time, and those of one instant in the order of their posting.
 * Used by one thread.
 */
public final class EventQueue {
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long nowNs;
  private long posted;

  /** Returns the time of the event that ran last. */
  public long nowNs() {
    return nowNs;
  }

  /** Returns the time of the next event; {@link Long#MAX_VALUE} if there is none. */
  long nextNs() {
    return events.isEmpty() ? Long.MAX_VALUE : events.element().timeNs;
  }

  /** Posts an event that is not in the queue. Allocates nothing. */
  void at(long timeNs, Event event) {
    event.timeNs = timeNs;
    event.order = posted++;
    events.add(event);
  }

  public void after(long delayNs, Runnable action) {
    at(
        nowNs + delayNs,
        new Event() {
          @Override
          void run() {
            action.run();
          }
        });
  }

  /** Runs the next event, unless there is none by {@code endNs}. */
  public boolean runNext(long endNs) {
    if (events.isEmpty() || nextNs() > endNs) {
      return false;
    }
    Event next = events.remove();
    nowNs = next.timeNs;
    next.run();
    return true;
  }

  /** An entry of the queue, which can be posted again once it has run. */
  abstract static class Event implements Comparable<Event> {
    private long timeNs;
    private long order;

    abstract void run();

    @Override
    public final int compareTo(Event other) {
      return timeNs == other.timeNs
          ? Long.compare(order, other.order)
          : Long.compare(timeNs, other.timeNs);
    }
  }
}
