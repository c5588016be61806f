package dev.starling.algorithm;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongFunction;

/**
 * Cache of per-round random samples that are the same for all learners, such as a round's
 * participants. The learners of a process request the same few rounds, so caching the latest
 * samples cuts the cost of a round from n² random draws to n. Thread-safe.
 *
 * @param <T> the sample; must not be modified
 */
final class SharedDraws<T> {
  private static final int KEPT = 16;

  private final AtomicReferenceArray<Draw<T>> latest = new AtomicReferenceArray<>(KEPT);

  /**
   * Returns the sample for a round.
   *
   * @param graph the cache key, compared by value: equal graphs must draw the same sample
   * @param draw computes the sample on a cache miss
   */
  T of(Record graph, long round, LongFunction<T> draw) {
    int at = (int) Math.floorMod(graph.hashCode() + round, (long) KEPT);
    Draw<T> known = latest.get(at);
    if (known == null || known.round() != round || !known.graph().equals(graph)) {
      known = new Draw<>(graph, round, draw.apply(round));
      latest.set(at, known);
    }
    return known.what();
  }

  private record Draw<T>(Record graph, long round, T what) {}
}
