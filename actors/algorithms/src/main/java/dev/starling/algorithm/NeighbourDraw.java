package dev.starling.algorithm;

import dev.starling.random.RandomStream;
import dev.starling.topology.Topology;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/** Samples a learner's neighbours without replacement, as a pure function of the run's seed. */
public final class NeighbourDraw {
  private NeighbourDraw() {}

  /**
   * Returns {@code count} distinct neighbours, drawn anew for each value of {@code draw}.
   *
   * @param count from 0 to the learner's degree
   */
  public static int[] of(Topology topology, int self, long seed, long draw, int count) {
    int degree = topology.degree(self);
    RandomStream random = RandomStream.named(seed, "targets", draw * topology.size() + self);
    int[] targets =
        subset(degree, count, random).map(index -> topology.neighbour(self, index)).toArray();
    // Start after self: if all senders began at the lowest index, that learner would suffer
    // incast.
    return IntStream.concat(
            Arrays.stream(targets).filter(target -> target > self),
            Arrays.stream(targets).filter(target -> target < self))
        .toArray();
  }

  /** Returns {@code count} distinct numbers below {@code size}, in ascending order. */
  static IntStream subset(int size, int count, RandomStream random) {
    if (count == size) {
      return IntStream.range(0, size);
    }
    BitSet drawn = new BitSet(size);
    // Floyd's sampling algorithm: a uniformly random subset, without rejection.
    for (int last = size - count; last < size; last++) {
      int index = random.nextInt(last + 1);
      drawn.set(drawn.get(index) ? last : index);
    }
    return drawn.stream();
  }
}
