package dev.starling.topology;

import java.util.Arrays;

/** A circulant graph: i may push to i + offset, modulo n. Only the offsets are stored. */
final class CirculantTopology implements Topology {
  private final int size;
  private final int[] offsets;
  private final MixingRounds rounds;

  /**
   * @param readOffsets i reads i + offset in some round, so that i + offset may push to i
   */
  CirculantTopology(int size, MixingRounds rounds, int... readOffsets) {
    this.size = size;
    this.rounds = rounds;
    this.offsets =
        Arrays.stream(readOffsets)
            .map(offset -> Math.floorMod(-offset, size))
            .sorted()
            .distinct()
            .toArray();
  }

  /**
   * Builds the union graph, in which asynchronous learners push along the offsets of all rounds.
   */
  static CirculantTopology of(CirculantRounds rounds) {
    return new CirculantTopology(rounds.size(), rounds, rounds.offsets());
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public int degree(int learner) {
    CompleteTopology.checkIndex("learner", learner, size);
    return offsets.length;
  }

  /** Lists neighbours in ascending order, so those that wrap around past n − 1 come first. */
  @Override
  public int neighbour(int learner, int index) {
    CompleteTopology.checkIndex("neighbour", index, degree(learner));
    int found = Arrays.binarySearch(offsets, size - learner);
    int firstWrapped = found < 0 ? -1 - found : found;
    int wrapped = offsets.length - firstWrapped;
    return index < wrapped
        ? learner - (size - offsets[firstWrapped + index])
        : learner + offsets[index - wrapped];
  }

  @Override
  public boolean isComplete() {
    return offsets.length == size - 1;
  }

  @Override
  public MixingRounds rounds() {
    return rounds;
  }
}
