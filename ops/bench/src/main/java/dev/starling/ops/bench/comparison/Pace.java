package dev.starling.ops.bench.comparison;

/**
 * Iteration counts and duration of a benchmark.
 *
 * @param rounds measurements per contender, at least 1
 * @param warmups discarded rounds before the measured ones
 * @param seconds duration of one measurement, above 0
 * @param small whether to use a tiny workload, which only checks that the benchmark runs
 */
public record Pace(int rounds, int warmups, double seconds, boolean small) {
  public Pace {
    if (rounds < 1 || !(seconds > 0)) {
      throw new IllegalArgumentException(
          "a benchmark needs at least one round of more than 0 s, but was given "
              + rounds
              + " of "
              + seconds
              + " s");
    }
  }

  /** Returns {@code tiny} for a small workload, otherwise {@code large}. */
  public int size(int large, int tiny) {
    return small ? tiny : large;
  }
}
