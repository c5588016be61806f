package dev.starling.sim;

/** The mutable form of {@link NetworkCounters}. Used by one thread. */
final class NetworkAccumulator {
  long sent;
  long duplicated;
  long delivered;
  long lost;
  long framesFaulty;
  long framesAbsent;
  long framesWithheld;
  long bytes;
  long copiedBytes;

  /** Counts a copy as delivered or lost. */
  void settle(boolean reached) {
    if (reached) {
      delivered++;
    } else {
      lost++;
    }
  }

  NetworkCounters counters(long inFlight) {
    return new NetworkCounters(
        sent,
        duplicated,
        delivered,
        lost,
        inFlight,
        framesFaulty,
        framesAbsent,
        framesWithheld,
        bytes,
        copiedBytes);
  }
}
