package dev.starling.algorithm;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongFunction;

/**
 * What all learners draw alike for a round, such as who takes part in it. The learners of one
 * process ask for the same few rounds, so what was drawn last is kept: a round costs n draws and
 * not n². Any number of threads may use one.
 *
 * @param <T> what is drawn; nobody changes it
 */
final class SharedDraws<T> {
  private static final int KEPT = 16;

  private final AtomicReferenceArray<Draw<T>> latest = new AtomicReferenceArray<>(KEPT);

  /**
   * What is drawn for a round.
   *
   * @param graph for which, by value: equal ones draw the same
   * @param draw draws it where it is not known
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
