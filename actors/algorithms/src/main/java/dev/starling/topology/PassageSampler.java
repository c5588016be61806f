package dev.starling.topology;

import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Samples first-passage times with Dijkstra's algorithm, which draws the exponential length of an
 * edge when it needs it. Used by one thread.
 */
final class PassageSampler {
  private record Arrival(double time, int learner) {}

  private final EdgeRates rates;
  private final RandomStream random;
  private final double[] earliest;
  private final Queue<Arrival> arrivals =
      new PriorityQueue<>(
          Comparator.comparingDouble(Arrival::time).thenComparingInt(Arrival::learner));

  PassageSampler(EdgeRates rates, RandomStream random) {
    this.rates = rates;
    this.random = random;
    earliest = new double[rates.learners()];
  }

  /** Draws new lengths, and returns the mean distance from {@code origin} to the others. */
  double meanTime(int origin) {
    Arrays.fill(earliest, Double.POSITIVE_INFINITY);
    offer(origin, 0);
    while (!arrivals.isEmpty()) {
      Arrival next = arrivals.remove();
      if (next.time() <= earliest[next.learner()]) {
        spread(next.learner(), next.time());
      }
    }
    double sum = 0;
    for (double time : earliest) {
      sum += time;
    }
    return sum / (earliest.length - 1);
  }

  private void spread(int sender, double time) {
    for (int edge = rates.firstEdge(sender); edge < rates.firstEdge(sender + 1); edge++) {
      int target = rates.target(edge);
      if (earliest[target] > time) {
        offer(target, time + random.nextExponential() / rates.rate(edge));
      }
    }
  }

  private void offer(int learner, double time) {
    if (time < earliest[learner]) {
      earliest[learner] = time;
      arrivals.add(new Arrival(time, learner));
    }
  }
}
