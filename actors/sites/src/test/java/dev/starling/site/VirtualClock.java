package dev.starling.site;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** Runs actions in the order of their virtual times, and those of one time in the order given. */
final class VirtualClock {
  private static final long EPOCH_MS = 1_800_000_000_000L;

  private record Event(long atNs, long order, Runnable action) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atNs).thenComparingLong(Event::order));
  private long nowNs;
  private long scheduled;

  static long nanos(double seconds) {
    return Math.round(seconds * 1e9);
  }

  long nowNs() {
    return nowNs;
  }

  double seconds() {
    return nowNs / 1e9;
  }

  long epochMs() {
    return EPOCH_MS + nowNs / 1_000_000;
  }

  void at(long atNs, Runnable action) {
    events.add(new Event(Math.max(nowNs, atNs), scheduled++, action));
  }

  void after(double seconds, Runnable action) {
    at(nowNs + nanos(seconds), action);
  }

  void run(double seconds) {
    runUntil(() -> false, seconds);
  }

  /** Returns whether the condition came true within so many seconds. */
  boolean runUntil(BooleanSupplier condition, double seconds) {
    long endNs = nowNs + nanos(seconds);
    while (!condition.getAsBoolean()) {
      if (events.isEmpty() || events.peek().atNs > endNs) {
        nowNs = endNs;
        return false;
      }
      Event next = events.remove();
      nowNs = next.atNs;
      next.action.run();
    }
    return true;
  }
}
