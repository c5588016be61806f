package dev.starling.gossiprate;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Where the learners of a run live: on which machine, and on which worker thread. Pushes within a
 * machine use no link. A push from another machine is received by one thread, which mixes it into
 * {@link #fanOut()} of its learners. Immutable.
 */
public final class Placement {
  /** The machine and thread of a learner that no node hosts. */
  public static final int NOWHERE = -1;

  /**
   * One in this many learners of a thread mixes a push from another machine. If all did, a single
   * learner's model would replace half of what that machine has learned, and the noise costs
   * accuracy.
   */
  private static final int LEARNERS_PER_TARGET = 4;

  private final int[] machineOf;
  private final int[] nextOnThread;
  private final int machines;
  private final int placed;
  private final int fanOut;

  /**
   * @param machineOf by learner: any id of its machine that is 0 or more, or {@link #NOWHERE}
   * @param threadOf by learner: any id of its thread that is unique across machines
   */
  public Placement(int[] machineOf, long[] threadOf) {
    this.machineOf = machineOf.clone();
    nextOnThread = IntStream.range(0, machineOf.length).toArray();
    Map<Long, Integer> firstOnThread = new HashMap<>();
    Map<Long, Integer> sizes = new HashMap<>();
    for (int learner = 0; learner < machineOf.length; learner++) {
      if (machineOf[learner] != NOWHERE) {
        Integer first = firstOnThread.putIfAbsent(threadOf[learner], learner);
        if (first != null) {
          nextOnThread[learner] = nextOnThread[first];
          nextOnThread[first] = learner;
        }
        sizes.merge(threadOf[learner], 1, Integer::sum);
      }
    }
    machines = (int) Arrays.stream(machineOf).filter(id -> id != NOWHERE).distinct().count();
    placed = sizes.values().stream().mapToInt(Integer::intValue).sum();
    int fewest = sizes.values().stream().min(Integer::compare).orElse(1);
    fanOut = (fewest + LEARNERS_PER_TARGET - 1) / LEARNERS_PER_TARGET;
  }

  /** Returns the number of machines that host learners. */
  public int machines() {
    return machines;
  }

  /** Returns the number of learners that some machine hosts. */
  public int placed() {
    return placed;
  }

  public int machineOf(int learner) {
    return learner >= 0 && learner < machineOf.length ? machineOf[learner] : NOWHERE;
  }

  /** Returns the learners of a machine in ascending order. */
  public int[] learnersOn(int machine) {
    return IntStream.range(0, machineOf.length).filter(id -> machineOf[id] == machine).toArray();
  }

  /**
   * Returns how many learners mix a push from another machine. The number follows the thread with
   * the fewest learners, and the same everywhere: a machine that mixed in more than it is mixed in
   * elsewhere would lose weight in the objective.
   */
  public int fanOut() {
    return fanOut;
  }

  /** Returns the lowest learner that passes {@code test} on each thread of a machine. */
  public int[] onePerThread(int machine, IntPredicate test) {
    BitSet covered = new BitSet();
    IntStream.Builder lowest = IntStream.builder();
    for (int learner : learnersOn(machine)) {
      if (!covered.get(learner) && test.test(learner)) {
        lowest.add(learner);
        for (int next = learner; !covered.get(next); next = nextOnThread[next]) {
          covered.set(next);
        }
      }
    }
    return lowest.build().toArray();
  }

  /** Returns the next learner in a ring over the learners of {@code learner}'s thread. */
  public int nextOnThread(int learner) {
    return nextOnThread[learner];
  }
}
